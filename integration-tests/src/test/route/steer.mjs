// @ts-check
// Calls each function of the example's module, and prints what it has seen as JSON: node steer.mjs LABEL
import * as ftq from "../../../../conf/http/ftq.mjs";

const [queue = ""] = process.argv.slice(2);
await ftq.declare(queue, { maxLeased: 4 });
await ftq.pause(queue);
const name = await ftq.afterBatch({ queue, item: "last" }, (batch) => ftq.push(queue, Array(150).fill({ item: "member", batch })));
await ftq.push(queue, Array(2).fill({ item: "later", delay: "1h", unique: "k", until: "done" }));
await ftq.push(queue, []);
if (ftq.sent.length > 0) {
  console.log(JSON.stringify({ sent: ftq.sent.length }));
} else {
  let listed = 0;
  for await (const _ of ftq.jobs(queue, "ready")) listed++;
  for await (const job of ftq.jobs(queue, "delayed")) await ftq.retry(queue, job.id);
  const { size, paused } = await ftq.counts(queue);
  const { pending } = await ftq.batch(name);
  await ftq.resume(queue);
  console.log(JSON.stringify({ listed, size, paused, pending, purged: (await ftq.purge(queue)).purged }));
}
