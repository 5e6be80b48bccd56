// A writer, a blocking read and a subscriber, with the settings of docs/how-to/clients.md. Each prints its name and the numbers that it gets.
const Redis = require("ioredis");

const { SENTINEL_ADDRS, SENTINEL_MASTER_NAME: name, REDIS_ADDRS, REDIS_PASSWORD: password } = process.env;
const nodes = (SENTINEL_ADDRS ?? REDIS_ADDRS).split(",").map(address => address.split(":")).map(([host, port]) => ({ host, port: Number(port) }));
const options = { password, connectTimeout: 1000, socketTimeout: 3000 };
const connect = () => (SENTINEL_ADDRS
  ? new Redis({ sentinels: nodes, name, sentinelPassword: password, failoverDetector: true, ...options })
  : new Redis.Cluster(nodes, { redisOptions: options })).on("error", error => console.error(error.message));

async function repeat(step) {
  for (;;) {
    await step().catch(error => console.error(error.message));
    await new Promise(resolve => setTimeout(resolve, 100));
  }
}

const [writer, reader, subscriber] = [connect(), connect(), connect()];
repeat(async () => {
  if (!await writer.exists("counter")) return; // the test keeps the subscriber idle at first
  const number = await writer.incr("counter");
  await writer.lpush("{counter}ioredis", number);
  await writer.publish("ioredis", number);
  console.log("writer", number);
});
repeat(async () => console.log("reader", (await reader.blpop("{counter}ioredis", 1))?.[1] ?? 0));
subscriber.on("message", (_, number) => console.log("subscriber", number));
setInterval(() => subscriber.subscribe("ioredis").catch(error => console.error(error.message)), 1000);
