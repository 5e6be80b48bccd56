// A writer, a blocking read and a subscriber, with the settings of docs/how-to/clients.md. Each prints its name and the numbers that it gets.
const Redis = require("ioredis");

const sentinels = process.env.SENTINEL_ADDRS.split(",").map(address => address.split(":")).map(([host, port]) => ({ host, port: Number(port) }));
const password = process.env.REDIS_PASSWORD;
const connect = () => new Redis({ sentinels, name: process.env.SENTINEL_MASTER_NAME, password, sentinelPassword: password })
  .on("error", error => console.error(error.message));

async function repeat(step) {
  for (;;) {
    await step().catch(error => console.error(error.message));
    await new Promise(resolve => setTimeout(resolve, 100));
  }
}

const [writer, reader, subscriber] = [connect(), connect(), connect()];
repeat(async () => {
  const number = await writer.incr("counter");
  await writer.lpush("ioredis", number);
  await writer.publish("ioredis", number);
  console.log("writer", number);
});
repeat(async () => console.log("reader", (await reader.blpop("ioredis", 0))[1]));
subscriber.on("message", (_, number) => console.log("subscriber", number)).subscribe("ioredis");
