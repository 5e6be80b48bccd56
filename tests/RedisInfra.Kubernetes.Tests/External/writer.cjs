// An application that writes fifty times a second to each third of the slots, with the code of `outputs --library`.
// For each line of input it waits for further acknowledged writes, and prints what it saw since the last line.
const { setTimeout: pause } = require("timers/promises");
const redis = require("redis-connection.cjs").connect();
redis.on("error", error => console.error(error.message));

const writers = ["{a}", "{b}", "{c}"].map(tag => ({ key: `shop:${tag}${Date.now()}`, acknowledged: [], gap: 0 }));

async function write(writer) {
  for (let number = 0; ; number++) {
    const sentAt = Date.now();
    try {
      await redis.sadd(writer.key, number);
      writer.acknowledged.push(String(number));
      writer.gap = Math.max(writer.gap, Date.now() - (writer.acknowledgedAt ?? sentAt));
      Object.assign(writer, { sentAt, acknowledgedAt: Date.now() });
    } catch (error) {
      console.error(error.message);
    }
    await pause(20);
  }
}

async function report() {
  const askedAt = Date.now();
  const total = { acknowledged: 0, lost: 0, gap: 0 };
  for (const writer of writers) {
    while (!(writer.sentAt > askedAt)) await pause(20);
    const acknowledged = writer.acknowledged.splice(0);
    const stored = new Set(await redis.smembers(writer.key));
    total.acknowledged += acknowledged.length;
    total.lost += acknowledged.filter(number => !stored.has(number)).length;
    total.gap = Math.max(total.gap, writer.gap);
    writer.gap = 0;
  }
  console.log(JSON.stringify(total));
}

writers.forEach(write);
require("readline").createInterface(process.stdin).on("line", report).on("close", () => process.exit());
