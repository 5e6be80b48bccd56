// A writer, a blocking read and a subscriber on the connection code that the CLI prints. Each prints its name and the numbers that it gets.
const connection = require("ioredis-connection.cjs");

const connect = () => connection.connect().on("error", error => console.error(error.message));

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
