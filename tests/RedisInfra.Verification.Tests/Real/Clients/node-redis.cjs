// A writer, a blocking read and a subscriber on the connection code that the CLI prints. Each prints its name and the numbers that it gets.
const { connect } = require("node-redis-connection.cjs");

async function repeat(step) {
  for (;;) {
    await step().catch(error => console.error(error.message));
    await new Promise(resolve => setTimeout(resolve, 100));
  }
}

Promise.all([connect(), connect(), connect()]).then(async ([writer, reader, subscriber]) => {
  repeat(async () => {
    if (!await writer.exists("counter")) return; // the test keeps the subscriber idle at first
    const number = await writer.incr("counter");
    await writer.lPush("{counter}node-redis", `${number}`);
    await writer.publish("node-redis", `${number}`);
    console.log("writer", number);
  });
  repeat(async () => console.log("reader", (await reader.blPop("{counter}node-redis", 1))?.element ?? 0));
  await subscriber.subscribe("node-redis", number => console.log("subscriber", number));
});
