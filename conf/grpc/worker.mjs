// @ts-check
// A worker for Node. It takes jobs from one queue, and pushes each result to another in one transaction with the acknowledgement.
// Your code goes into handler.mjs.
//   npm ci
//   node worker.mjs 127.0.0.1:7401,127.0.0.1:7402,127.0.0.1:7403 orders receipts
import { once } from "node:events";
import { hostname } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import { Worker } from "node:worker_threads";
import { applied, Session } from "./session.mjs";

/** @typedef {{lease: string, item: {id: string, item: Buffer, deliveries: number}}} Taken */

const LEASE_MILLIS = 30_000;
const TIMEOUT_MILLIS = 300_000; // for one job
const STOP_MILLIS = 10_000;
const QUIET_ATTEMPTS = 7; // about a second
const WAITING_HELPS = ["LIMIT_EXCEEDED", "NO_SPACE", "ACCESS_DENIED", "NO_SUCH_QUEUE"];

const [addresses, from, to] = process.argv.slice(2);
if (!to) {
  console.error("usage: node worker.mjs HOST:PORT[,HOST:PORT...] QUEUE RESULT-QUEUE");
  process.exit(2);
}
const session = new Session(addresses.split(","));
let stopping = false;
let busy = false;

/** @param {unknown} cause */
function crash(cause) {
  console.error("handler.mjs has ended:", cause);
  process.exit(1);
}

async function startHandler() {
  const thread = new Worker(new URL("handler.mjs", import.meta.url)).on("error", crash).on("exit", crash);
  await once(thread, "message");
  return thread;
}
let handler = await startHandler();

/**
 * Runs one job in the handler's thread, and replaces that thread at the timeout.
 * @param {string} body
 * @returns {Promise<{results?: Uint8Array[], error?: string}>}
 */
async function callHandler(body) {
  const timeout = new AbortController();
  const timer = setTimeout(() => timeout.abort(), TIMEOUT_MILLIS);
  try {
    handler.postMessage(body);
    return (await once(handler, "message", { signal: timeout.signal }))[0];
  } catch {
    // Not awaited: a thread in a blocking system call ends only after that call.
    handler.off("exit", crash).terminate();
    handler = await startHandler();
    return { error: `timeout after ${TIMEOUT_MILLIS / 1000} s` };
  } finally {
    clearTimeout(timer);
  }
}

/**
 * A full or missing queue for the result is no failure of the job. A result that can never fit is one.
 * @param {import("./session.mjs").Rejected} rejected
 */
function canWait({ reason, queueFull, groupFull }) {
  const full = queueFull ?? groupFull;
  return full ? full.added <= full.limit : WAITING_HELPS.includes(reason);
}

/**
 * Acknowledges the job and stores its results. They wait here for free space, so that the handler need not run again.
 * @param {Taken} taken
 * @param {Uint8Array[]} results
 * @returns {Promise<boolean>} false if the worker stops first
 */
async function finish({ lease, item }, results) {
  const pushes = results.length > 0 ? [{ push: { queue: { label: to }, items: results } }] : [];
  for (let attempt = 0; ; attempt++) {
    const { rejected } = await session.command("Work/Transact", { operations: [{ ack: lease }, ...pushes] });
    if (!rejected) return true;
    if (!canWait(rejected)) throw rejected.hint;
    if (stopping) return false;
    if (attempt % 60 === QUIET_ATTEMPTS) console.error(`job ${item.id} waits: ${JSON.stringify(rejected.hint)}`);
    await sleep(Math.min(10 * 2 ** attempt, 1000));
  }
}

/** @param {Taken} taken */
async function run({ lease, item }) {
  const extending = setInterval(() => session.command("Work/Extend", { lease, leaseMillis: LEASE_MILLIS }), LEASE_MILLIS / 3);
  let failure;
  try {
    const { results, error } = await callHandler(item.item.toString());
    if (!results) throw error;
    if (await finish({ lease, item }, results)) return;
    failure = { how: "UNCOUNTED", reason: "the worker stopped before the result could be stored" };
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
    // Without a job, it does not wait for a cluster that is down.
    setInterval(() => busy || process.exit(), STOP_MILLIS).unref();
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
    else {
      busy = true;
      await run(applied(outcome).items[0]);
      busy = false;
    }
  }
} catch (error) {
  console.error(String(error));
  process.exitCode = 1;
}
busy = false;
endWait();
await session.close();
await handler.off("exit", crash).terminate();
