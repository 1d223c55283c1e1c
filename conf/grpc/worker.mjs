// @ts-check
// A worker for Node. It takes jobs from one queue, and pushes each result to another in one transaction with the acknowledgement.
//   npm ci
//   node worker.mjs 127.0.0.1:7401,127.0.0.1:7402,127.0.0.1:7403 orders receipts
import { hostname } from "node:os";
import { applied, Session } from "./session.mjs";

/** @typedef {{lease: string, item: {id: string, item: Buffer, deliveries: number}}} Taken */

const LEASE_MILLIS = 30_000;

/**
 * Your work. It can run twice for one job, but only one result is stored. If it throws, the job is retried later.
 * @param {string} body
 * @returns {Promise<string>}
 */
async function handle(body) {
  return `receipt for order ${JSON.parse(body).order}`;
}

const [addresses, from, to] = process.argv.slice(2);
if (!to) {
  console.error("usage: node worker.mjs HOST:PORT[,HOST:PORT...] QUEUE RESULT-QUEUE");
  process.exit(2);
}
const session = new Session(addresses.split(","));
let stopping = false;

/** @param {Taken} taken */
async function run({ lease, item }) {
  const extending = setInterval(() => session.command("Work/Extend", { lease, leaseMillis: LEASE_MILLIS }), LEASE_MILLIS / 3);
  let failure;
  try {
    const result = Buffer.from(await handle(item.item.toString()));
    const operations = [{ ack: lease }, { push: { queue: { label: to }, items: [result] } }];
    const { rejected } = await session.command("Work/Transact", { operations });
    if (!rejected) return;
    // A full or missing queue for the result is no failure of the job.
    failure = { how: "UNCOUNTED", reason: rejected.hint, delayMillis: 5000 };
  } catch (error) {
    failure = { how: "RELEASE", reason: String(error), delayMillis: Math.min(500 * 2 ** item.deliveries, 3_600_000) };
  } finally {
    clearInterval(extending);
  }
  console.error(`job ${item.id}: ${JSON.stringify(failure.reason)}`);
  // If this is rejected, the lease is lost or will expire.
  await session.command("Work/GiveBack", { lease, ...failure });
}

// The first signal lets the current job finish. The same signal again ends the worker at once.
for (const signal of ["SIGINT", "SIGTERM"]) {
  process.once(signal, () => {
    stopping = true;
  });
}

const queue = { label: from };
const take = { queues: [queue], leaseMillis: LEASE_MILLIS, worker: `${hostname()}:${process.pid}` };
let endWait = () => {};
try {
  while (!stopping) {
    /** @type {import("./session.mjs").Outcome<{items: Taken[]}>} */
    const outcome = await session.command("Work/TakeItems", take);
    endWait();
    if (outcome.rejected?.reason === "QUEUE_EMPTY") endWait = await session.awaitItem(queue, outcome.rejected.position?.index ?? 0);
    else await run(applied(outcome).items[0]);
  }
} catch (error) {
  console.error(String(error));
  process.exitCode = 1;
}
endWait();
await session.close();
