// @ts-check
// worker.mjs runs this file in a thread of its own, so that a handler that blocks keeps its lease.
import { inspect } from "node:util";
import { parentPort } from "node:worker_threads";

/**
 * Your work. It can run twice for one job, but only one result is stored. If it throws, the job is retried later.
 * @param {string} body
 * @returns {Promise<string | undefined>} the result, if there is one
 */
async function handle(body) {
  return `receipt for order ${JSON.parse(body).order}`;
}

parentPort?.on("message", async (body) => {
  try {
    const result = await handle(body);
    parentPort?.postMessage({ results: result === undefined ? [] : [Buffer.from(result)] });
  } catch (error) {
    parentPort?.postMessage({ error: inspect(error) });
  }
});
parentPort?.postMessage("loaded");
