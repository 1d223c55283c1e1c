// @ts-check
// Reads the failed jobs of queues page by page. The node groups each page by cause, and a tally adds up the pages.
import { CONFLICT, Failure, get } from './requests.js';

/** @typedef {import('./types.js').Cause} Cause */
/** @typedef {import('./types.js').Counted} Counted */
/** @typedef {import('./types.js').FailurePages} FailurePages */
/** @typedef {import('./types.js').Queue} Queue */

/** @typedef {{ queue: string, source: string, most: number }} Listing */
/** @typedef {Cause & { key: string, queue: string, sources: Partial<Record<string, Counted>> }} Group */

/** As in 'ftq queue failures'. */
const MOST_GROUPS = 10000;

/**
 * Returns the listings that can have failed jobs of a queue, each with the most items that it has. Over all queues, `withReady` is
 * false: a dead letter then counts only for the queue that it failed in.
 * @type {(queue: Queue, withReady: boolean) => Listing[]}
 */
export const listingsOf = (queue, withReady) =>
  Object.entries({ dead: queue.dead, ready: withReady && (queue.forDeadLetters || queue.orphaned) ? queue.size : 0, retrying: queue.delayed })
    .filter(([, most]) => most).map(([source, most]) => ({ queue: queue.label, source, most }));

/**
 * Yields each listing with each of its pages. If the cluster refuses a listing, the reason is added to `refusals`, and the others go on.
 * @template {keyof FailurePages} Path
 * @param {Listing[]} listings
 * @param {Path} path
 * @param {{ cause?: string }} values
 * @param {string[]} refusals
 * @param {AbortSignal} signal
 * @returns {AsyncGenerator<[Listing, FailurePages[Path] & { next: string | null }]>}
 */
export async function* pagesOf(listings, path, values, refusals, signal) {
  for (const listing of listings) {
    try {
      let from = null;
      do {
        const page = await get(path, { queue: listing.queue, source: listing.source, ...values, from }, signal);
        yield [listing, page];
        from = page.next;
      } while (from);
    } catch (failure) {
      if (!(failure instanceof Failure && [403, CONFLICT].includes(failure.status))) throw failure;
      refusals.push(failure.message);
    }
  }
}

/** @type {(refusals: string[]) => string} */
export const refusalNote = refusals => refusals.length ? ` Some jobs are left out: ${refusals[0]}` : '';

/** @type {(...instants: (string | null | undefined)[]) => string[]} */
const inOrder = (...instants) => instants.filter(instant => typeof instant === 'string').sort((one, other) => Date.parse(one) - Date.parse(other));

/** @type {(before: Counted | undefined, more: Counted) => Counted} */
const sum = (before, more) => ({
  count: (before?.count ?? 0) + more.count,
  firstAt: inOrder(before?.firstAt, more.firstAt)[0] ?? null,
  lastAt: inOrder(before?.lastAt, more.lastAt).at(-1) ?? null,
});

/** Counts failed jobs by queue and cause. A group has count and times in total, and in `sources` for each listing. */
export class Tally {
  /** @type {Map<string, Group>} */
  #groups = new Map();
  jobs = 0;
  ungrouped = 0;

  /** @type {(listing: Listing, failures: Cause[]) => void} */
  add({ queue, source }, failures) {
    for (const found of failures) {
      const key = found.causeId + queue;
      const before = this.#groups.get(key);
      this.jobs += found.count;
      if (before || this.#groups.size < MOST_GROUPS) {
        const sources = { ...before?.sources, [source]: sum(before?.sources[source], found) };
        this.#groups.set(key, { ...before ?? found, ...sum(before, found), key, queue, sources });
      } else {
        this.ungrouped += found.count;
      }
    }
  }

  /** Returns the groups, the largest first. */
  groups() {
    return [...this.#groups.values()].sort((one, other) => other.count - one.count);
  }
}
