// @ts-check
// FTQueue from Node 20 or later, without dependencies. Copy this file into your application; docs/clients/http.md explains it.
import { createHash, randomUUID, timingSafeEqual } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { inspect } from "node:util";

/**
 * @typedef {({item: string} | {itemBase64: string}) & {group?: string, attributes?: Record<string, string>,
 *   delay?: string, dueAt?: string, ttl?: string, unique?: string, until?: "started" | "done", replace?: boolean,
 *   batch?: string}} NewJob
 * @typedef {NewJob & {queue: string}} Push
 * @typedef {{id: string, queue: string, item?: string, itemBase64?: string, delivery: number, idempotencyKey: string,
 *   group: string | null, attributes: Record<string, string>, checkpoints: Record<string, unknown>, deadline: string}} Job
 * @typedef {{outcome: "done", result?: unknown, push?: Push[]}
 *   | {outcome: "continue", checkpoints: Record<string, unknown>, progress?: {done: number, total?: number, text?: string}, push?: Push[]}
 *   | {outcome: "retry", reason: string, after?: string}
 *   | {outcome: "reject", reason: string}} Outcome
 * @typedef {{label: string, size: number, leased: number, delayed: number, dead: number, acknowledged: number, failed: number,
 *   paused: boolean, oldestReadyMillis: number}} Queue `size` counts the ready jobs
 * @typedef {{id: string, item: string | {base64: string}, state: string, deliveries: number, result: string | {base64: string} | null,
 *   failure: {reason: string} | null}} StoredJob
 * @typedef {{name: string, state: "open" | "closed" | "blocked" | "finished", pending: number, done: number, failed: number}} Batch
 */

const RETRY_MILLIS = 30_000;
const NOT_EXECUTED = [408, 429, 503];
const UNKNOWN = [undefined, 502, 504];

/**
 * In a test, the requests so far. A test reaches a cluster only if FTQ_IN_MEMORY is 'false'.
 * @type {{method: string, path: string, body: unknown}[]}
 */
export const sent = [];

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
  if (Array.isArray(jobs) && jobs.length === 0) return [];
  const inTest = { ids: [jobs].flat().map(() => randomUUID()) };
  return (await request("POST", `${pathOf(queue)}/jobs`, { body: jobs, key, inTest })).ids;
}

/**
 * Returns the counts of a queue.
 * @type {(queue: string) => Promise<Queue>}
 */
export const counts = (queue) => request("GET", pathOf(queue));

/**
 * Creates a queue if it is missing, and sets what is named, such as `{maxLeased: 4, keepDone: "1h"}`.
 * @type {(queue: string, settings?: Record<string, string | number | boolean>) => Promise<Queue>}
 */
export const declare = (queue, settings = {}) => request("PUT", pathOf(queue), { body: settings });

/** @type {(queue: string) => Promise<{changed: boolean}>} */
export const pause = (queue) => request("POST", `${pathOf(queue)}/pause`);

/** @type {(queue: string) => Promise<{changed: boolean}>} */
export const resume = (queue) => request("POST", `${pathOf(queue)}/resume`);

/** @type {(queue: string) => Promise<{purged: number}>} */
export const purge = (queue) => request("POST", `${pathOf(queue)}/purge`, { once: true });

/** @type {(queue: string, id: string) => Promise<{retried: number}>} */
export const retry = (queue, id) => request("POST", `${pathOf(queue)}/jobs/${encodeURIComponent(id)}/retry`, { once: true });

/**
 * Yields the jobs in one state, page by page.
 * @param {string} queue
 * @param {"ready" | "leased" | "delayed" | "retrying" | "dead" | "done" | "cancelled"} state
 * @returns {AsyncGenerator<StoredJob>}
 */
export async function* jobs(queue, state) {
  /** @type {{items: StoredJob[], next: string | null} | undefined} */
  let page;
  do {
    page = await request("GET", `${pathOf(queue)}/jobs?state=${state}${page ? `&from=${page.next}` : ""}`);
    yield* page?.items ?? [];
  } while (page?.next);
}

/**
 * Pushes the follow-up once, when the jobs that `fill` has pushed with this `batch` are done. Returns the batch's new name.
 * If `fill` throws, the batch stays open.
 * @param {Push} followUp
 * @param {(batch: string) => Promise<unknown>} fill
 */
export async function afterBatch(followUp, fill) {
  const name = randomUUID();
  await request("PUT", pathOf(name, "batches"), { body: { followUp } });
  await fill(name);
  await request("POST", `${pathOf(name, "batches")}/close`);
  return name;
}

/** @type {(name: string) => Promise<Batch>} */
export const batch = (name) => request("GET", pathOf(name, "batches"));

/** @type {(name: string, kind?: string) => string} */
const pathOf = (name, kind = "queues") => `/v1/${kind}/${encodeURIComponent(name)}`;

/**
 * Returns the JSON of the answer, and retries for 30 seconds. A request with `once` is not repeated after an unknown outcome.
 * @param {string} method
 * @param {string} path
 * @param {{body?: unknown, key?: string, once?: boolean, inTest?: object}} options
 */
async function request(method, path, { body, key, once = false, inTest = {} } = {}) {
  const { FTQ_API, FTQ_ACCESS_KEY, FTQ_IN_MEMORY, NODE_TEST_CONTEXT, JEST_WORKER_ID, VITEST } = process.env;
  if (FTQ_IN_MEMORY ? FTQ_IN_MEMORY === "true" : NODE_TEST_CONTEXT || JEST_WORKER_ID || VITEST) {
    if (method === "GET") throw new Error(`a test has no cluster to answer GET ${path}; mock this call, or set FTQ_IN_MEMORY=false`);
    sent.push({ method, path, body });
    return inTest;
  }
  const url = new URL(path, FTQ_API || "http://127.0.0.1:9324");
  const headers = new Headers({ "Content-Type": "application/json" });
  if (key !== undefined) headers.set("Idempotency-Key", encodeURI(key));
  if (FTQ_ACCESS_KEY) headers.set("Authorization", `Bearer ${FTQ_ACCESS_KEY}`);
  const json = JSON.stringify(body);
  const end = Date.now() + RETRY_MILLIS;
  for (let millis = 100; ; millis = Math.min(2 * millis, 2_000)) {
    const { status, text } = await fetch(url, { method, headers, body: json, signal: AbortSignal.timeout(10_000) })
      .then(async (response) => ({ status: response.status, text: await response.text() }))
      .catch((error) => ({ status: undefined, text: String(error.cause ?? error) }));
    if (status === 200 || status === 201) return JSON.parse(text);
    const retryable = NOT_EXECUTED.includes(status ?? 0) || (!once && UNKNOWN.includes(status));
    if (retryable) await sleep(millis * (0.5 + Math.random()));
    if (!retryable || Date.now() > end) throw new Error(`${method} ${path} got ${status ?? "no answer"}: ${text}`);
  }
}
