// Runs two BullMQ queues, one with the default prefix and one with a hash tag, and prints the number of each job.
const { Queue, Worker } = require('bullmq');
const Redis = require('ioredis');

for (const [part, prefix] of [['plain', 'bull'], ['tagged', '{bull}']]) {
  const connection = new Redis(process.env.REDIS_URL, { connectionName: `${part}-queue`, maxRetriesPerRequest: null });
  const queue = new Queue(part, { connection, prefix });
  new Worker(part, async job => console.log(part, job.data), { connection, prefix });
  let number = 0;
  setInterval(() => queue.add('show', ++number, { removeOnComplete: true }), 200);
}
