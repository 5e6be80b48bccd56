// A BullMQ producer, worker and event listener on the connection code that the CLI prints. Each prints its name and the numbers that it gets.
const { Queue, QueueEvents, Worker } = require("bullmq");
const { connect } = require("bullmq-connection.cjs");

const logError = error => console.error(error.message);
const connection = connect().on("error", logError);
const queue = new Queue("{mail}", { connection }).on("error", logError);

async function work({ data: number }) {
  console.log("worker", number);
  return number;
}

async function produce() {
  if (!await connection.exists("counter")) return; // the test keeps the worker idle at first
  const number = await connection.incr("counter");
  await queue.add("show", number, { removeOnComplete: true });
  console.log("producer", number);
}

async function main() {
  // A delayed job makes an idle worker block for longest.
  await queue.add("later", 0, { delay: 3_600_000 });
  new Worker(queue.name, work, { connection }).on("error", logError);
  new QueueEvents(queue.name, { connection }).on("error", logError).on("completed", event => console.log("events", event.returnvalue));
  for (;;) {
    await produce().catch(logError);
    await new Promise(resolve => setTimeout(resolve, 200));
  }
}

main();
