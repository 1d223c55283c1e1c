// @ts-check
// One session with an FTQueue cluster over gRPC. It numbers the commands, and repeats each until a node has answered it.
import { existsSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import grpc from "@grpc/grpc-js";
import { loadSync } from "@grpc/proto-loader";

/** @typedef {{added: number, limit: number} | null} Full */
/** @typedef {{reason: string, hint: string, passing: boolean, position: {index: number} | null, queueFull: Full, groupFull: Full}} Rejected */
/**
 * @template T
 * @typedef {{applied: T, rejected?: undefined} | {applied?: undefined, rejected: Rejected}} Outcome
 */

const CALL_MILLIS = 5000;
const FINAL_STATUSES = [
  grpc.status.INVALID_ARGUMENT,
  grpc.status.UNIMPLEMENTED,
  grpc.status.UNAUTHENTICATED,
  grpc.status.RESOURCE_EXHAUSTED,
];
const SESSION_LOST = ["SESSION_EXPIRED", "OUT_OF_ORDER", "REQUEST_ID_REUSED"];

// Beside this file, in a package, or in a clone.
const includeDirs = ["proto", "../../proto", "../../ratis-node/server/src/main/protobuf"]
  .map((path) => fileURLToPath(new URL(path, import.meta.url)))
  .filter((path) => existsSync(path));
if (includeDirs.length === 0) throw new Error("work.proto is missing; copy FTQueue's directory 'proto' beside session.mjs");
const services = /** @type {Record<string, import("@grpc/proto-loader").ServiceDefinition>} */ (
  loadSync("work.proto", { includeDirs, longs: Number, enums: String, defaults: true })
);

/** @param {string} name such as "Work/Take" */
function method(name) {
  const [service, call] = name.split("/");
  return services[`ftqueue.v1.${service}`][call];
}

/**
 * Returns what was applied, or throws the hint of the rejection.
 * @template T
 * @param {Outcome<T>} outcome
 * @returns {T}
 */
export function applied(outcome) {
  if (outcome.rejected) throw new Error(`${outcome.rejected.hint} (${outcome.rejected.reason})`);
  return outcome.applied;
}

export class Session {
  #nodes;
  #current = 0;
  #id = "";
  #answered = 0;
  /** @type {Promise<unknown>} */
  #last = Promise.resolve();

  /**
   * @param {string[]} addresses HOST:PORT of the nodes' gRPC ports
   * @param {grpc.ChannelCredentials} credentials for TLS, those of grpc.credentials.createSsl
   */
  constructor(addresses, credentials = grpc.credentials.createInsecure()) {
    const options = { "grpc.max_reconnect_backoff_ms": CALL_MILLIS };
    this.#nodes = addresses.map((address) => new grpc.Client(address, credentials, options));
  }

  /**
   * Sends a command once the earlier ones are answered. Throws if the session is lost, as after a restore; drop its leases then.
   * @template T
   * @param {string} name
   * @param {object} request without its field "command"
   * @returns {Promise<Outcome<T>>}
   */
  command(name, request) {
    const answer = this.#last.then(async () => {
      this.#id ||= /** @type {{session: string}} */ (applied(await this.#send("Queues/OpenSession", {}))).session;
      const command = { session: this.#id, number: this.#answered + 1, acknowledgedThrough: this.#answered };
      /** @type {Outcome<T>} */
      const outcome = await this.#send(name, { ...request, command });
      if (outcome.rejected && SESSION_LOST.includes(outcome.rejected.reason)) applied(outcome);
      // A rejection without a position leaves the number free.
      if (!outcome.rejected || outcome.rejected.position) this.#answered++;
      return outcome;
    });
    this.#last = answer.catch(() => {});
    return answer;
  }

  /**
   * Waits until the queue may have an item, or for a few seconds. Call the returned function after the next take.
   * @param {{label: string}} queue
   * @param {number} afterIndex of the take that found the queue empty
   * @returns {Promise<() => void>}
   */
  awaitItem(queue, afterIndex) {
    const { path, requestSerialize, responseDeserialize } = method("Queues/AwaitItem");
    const options = { deadline: Date.now() + CALL_MILLIS };
    const node = this.#nodes[this.#current];
    const call = node.makeServerStreamRequest(path, requestSerialize, responseDeserialize, { queue, afterIndex }, options);
    return new Promise((resolve) => {
      for (const event of ["data", "error", "end"]) call.on(event, () => resolve(() => call.cancel()));
    });
  }

  /** Waits for the commands, and ends the session. */
  async close() {
    await this.#last;
    if (this.#id) await this.#send("Queues/CloseSession", { session: this.#id });
    for (const node of this.#nodes) node.close();
  }

  /**
   * Sends the same request to one node after the other, until it is applied or rejected for good.
   * @template T
   * @param {string} name
   * @param {object} request
   * @returns {Promise<Outcome<T>>}
   */
  async #send(name, request) {
    const { path, requestSerialize, responseDeserialize } = method(name);
    let unknown = false;
    for (let pauseMillis = 10; ; pauseMillis = Math.min(2 * pauseMillis, 1000)) {
      const node = this.#nodes[this.#current];
      const options = { deadline: Date.now() + CALL_MILLIS };
      /** @type {{applied?: T, rejected?: Rejected, unknown?: {cause: string}}} */
      const response = await new Promise((resolve, reject) => {
        node.makeUnaryRequest(path, requestSerialize, responseDeserialize, request, options, (error, value) => {
          if (error && FINAL_STATUSES.includes(error.code)) reject(error);
          else resolve(value ?? { unknown: { cause: error?.message } });
        });
      });
      const rejected = response.rejected;
      if (response.applied) return { applied: response.applied };
      // Only a rejection with a position tells what became of an attempt without an answer.
      if (rejected && !rejected.passing && (rejected.position || !unknown)) return { rejected };
      unknown ||= !rejected;
      if (pauseMillis === 1000) console.error(`repeating ${name}: ${rejected?.hint ?? response.unknown?.cause}`);
      this.#current = (this.#current + 1) % this.#nodes.length;
      await sleep(pauseMillis);
    }
  }
}
