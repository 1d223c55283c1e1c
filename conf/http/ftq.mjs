// @ts-check
// FTQueue from Node 20 or later, without dependencies. Copy this file into your application; docs/clients/http.md explains it.
import { createHash, randomUUID, timingSafeEqual } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { inspect } from "node:util";

/**
 * @typedef {({item: string} | {itemBase64: string}) & {group?: string, attributes?: Record<string, string>,
 *   delay?: string, dueAt?: string, ttl?: string, unique?: string}} NewJob
 * @typedef {NewJob & {queue: string}} Push
 * @typedef {{id: string, queue: string, item?: string, itemBase64?: string, delivery: number, idempotencyKey: string,
 *   group: string | null, attributes: Record<string, string>, checkpoints: Record<string, unknown>, deadline: string}} Job
 * @typedef {{outcome: "done", result?: unknown, push?: Push[]}
 *   | {outcome: "continue", checkpoints: Record<string, unknown>, progress?: {done: number, total?: number, text?: string}, push?: Push[]}
 *   | {outcome: "retry", reason: string, after?: string}
 *   | {outcome: "reject", reason: string}} Outcome
 */

const RETRY_MILLIS = 30_000;
const RETRYABLE = [408, 429, 502, 503, 504];

/**
 * Returns whether a request comes from the worker. Without FTQ_URL_SECRET, none does.
 * @param {string | null | undefined} authorization the header
 */
export function isWorker(authorization) {
  const secret = process.env.FTQ_URL_SECRET?.trim();
  const hash = (/** @type {string} */ text) => createHash("sha256").update(text).digest();
  return Boolean(secret) && timingSafeEqual(hash(authorization ?? ""), hash(`Bearer ${secret}`));
}

/**
 * Answers a probe, or runs a job. An exception becomes a retry.
 * @param {unknown} body the parsed JSON of a request that has passed isWorker
 * @param {(job: Job) => Outcome | Promise<Outcome>} handle
 * @returns {Promise<Outcome>}
 */
export async function answer(body, handle) {
  const request = /** @type {Job | {probe: true}} */ (body);
  try {
    return "probe" in request ? { outcome: "done" } : await handle(request);
  } catch (error) {
    console.error(error); // Call your error tracker here: the framework does not see this exception.
    return { outcome: "retry", reason: describe(error) };
  }
}

/** @param {unknown} error */
function describe(error) {
  if (!(error instanceof Error)) return inspect(error, { breakLength: Infinity });
  return error.cause ? `${error}; caused by ${error.cause}` : String(error);
}

/**
 * Stores jobs, all or none, and returns their ids. Retries for 30 seconds.
 * @param {string} queue
 * @param {NewJob | NewJob[]} jobs
 * @param {string} key give your own if you call again after an error, since the jobs may be stored
 * @returns {Promise<string[]>}
 */
export async function push(queue, jobs, key = randomUUID()) {
  const { FTQ_API = "http://127.0.0.1:9324", FTQ_ACCESS_KEY } = process.env;
  const url = new URL(`/v1/queues/${encodeURIComponent(queue)}/jobs`, FTQ_API);
  const headers = new Headers({ "Content-Type": "application/json", "Idempotency-Key": encodeURI(key) });
  if (FTQ_ACCESS_KEY) headers.set("Authorization", `Bearer ${FTQ_ACCESS_KEY}`);
  const body = JSON.stringify(jobs);
  const end = Date.now() + RETRY_MILLIS;
  for (let pause = 100; ; pause = Math.min(2 * pause, 2_000)) {
    const { status, text } = await fetch(url, { method: "POST", headers, body, signal: AbortSignal.timeout(10_000) })
      .then(async (response) => ({ status: response.status, text: await response.text() }))
      .catch((error) => ({ status: undefined, text: String(error.cause ?? error) }));
    if (status === 201) return JSON.parse(text).ids;
    const retryable = status === undefined || RETRYABLE.includes(status);
    if (retryable) await sleep(pause * (0.5 + Math.random()));
    if (!retryable || Date.now() > end) throw new Error(`the push to '${queue}' got ${status ?? "no answer"}: ${text}`);
  }
}
