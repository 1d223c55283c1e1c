// @ts-check
// worker.mjs runs this file in a thread of its own, so that a handler that blocks keeps its lease.
import { parentPort } from "node:worker_threads";
import { describe } from "./failure.mjs";

/**
 * Your work. It can run twice for one job, but only one result is stored. If it throws, the job is retried later.
 * @param {string} body
 * @returns {Promise<string | Uint8Array | undefined>} the result, if there is one
 */
async function handle(body) {
  return `receipt for order ${JSON.parse(body).order}`;
}

parentPort?.on("message", async (body) => {
  try {
    const result = await handle(body);
    if (result !== undefined && typeof result !== "string" && !(result instanceof Uint8Array)) {
      throw new TypeError("a result must be a string, a Buffer or undefined; use JSON.stringify for other values");
    }
    parentPort?.postMessage({ results: result === undefined ? [] : [Buffer.from(result)] });
  } catch (error) {
    parentPort?.postMessage({ error: describe(error) });
  }
});
parentPort?.postMessage("loaded");
