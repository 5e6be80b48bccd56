// An application with BullMQ's and ioredis' default options, which knows only REDIS_URL. It prints each job that Redis has acknowledged, and each that it ran.
const { hostname } = require("node:os");
const { setTimeout: pause } = require("node:timers/promises");
const { Queue, Worker } = require("bullmq");

const connection = { url: process.env.REDIS_URL };
const report = error => console.log(`error ${error.message.split("\n")[0]}`);
const queue = new Queue("mail", { connection }).on("error", report);
new Worker("mail", async job => console.log(`ran ${job.name}`), { connection, concurrency: 4 }).on("error", report);

async function produce() {
  for (let number = 0; ; number++) {
    const name = `${hostname()}-${number}`;
    await queue.add(name, {}, { removeOnComplete: true }).then(() => console.log(`added ${name} ${Date.now()}`), report);
    await pause(50);
  }
}

produce();
