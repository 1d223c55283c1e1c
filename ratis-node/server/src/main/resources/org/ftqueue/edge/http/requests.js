// The requests to the node. A signal ends the reads of a view that is no longer shown; a change is never aborted or repeated.
import { encoded } from './address.js';
import { secretHeaders } from './secret.js';
import { visibleLine } from './text.js';

/** The node gives up before that. */
const ITEMS_TIMEOUT_MILLIS = 30000;
const FIGURES_TIMEOUT_MILLIS = 5000;

/** The node paces listings, and says that it is busy. */
const BUSY_MILLIS = 250;
const BUSY_ATTEMPTS = 40;

/** An election must not end a scan of many pages. */
const UNAVAILABLE_ATTEMPTS = 4;

/** The status of a request that the cluster has refused, such as for a full queue. */
export const CONFLICT = 409;

/** An answer other than 200. The status is 0 if none came. */
export class Failure extends Error {
  constructor(status, text, busy = false) {
    super(visibleLine(text.trim()));
    this.status = status;
    this.busy = busy;
    this.isRefusal = status >= 400 && status < 500;
  }
}

const send = async (method, path, values, timeoutMillis, body) => {
  const tooLong = new AbortController();
  const timeout = setTimeout(() => tooLong.abort(), timeoutMillis);
  const headers = { 'FTQueue-Console': 'yes', ...secretHeaders() };
  let answer;
  let text;
  try {
    answer = await fetch(`${path}?${encoded(values)}`, { method, headers, body, signal: tooLong.signal });
    text = await answer.text();
  } catch (noAnswer) {
    throw new Failure(0, `The node does not answer. ${method === 'GET' ? 'The other nodes have the same page.' : 'It may have happened or not.'}`);
  } finally {
    clearTimeout(timeout);
  }
  if (!answer.ok) throw new Failure(answer.status, text, answer.headers.has('Retry-After'));
  return text;
};

/** Returns figures that the node has without asking the cluster. */
export const figuresAt = async (path, values = {}) => JSON.parse(await send('GET', path, values, FIGURES_TIMEOUT_MILLIS));

/** Returns the text of the answer. */
const ask = (method, path, values, body) => send(method, path, values, ITEMS_TIMEOUT_MILLIS, body);

export const post = async (path, values, body) => JSON.parse(await ask('POST', path, values, body));

/** Throws once the signal is aborted, so that a late answer is never shown. */
export const get = async (path, values, signal) => {
  for (let attempt = 1; ; attempt++) {
    signal.throwIfAborted();
    try {
      return JSON.parse(await ask('GET', path, values).finally(() => signal.throwIfAborted()));
    } catch (failure) {
      if (attempt >= (failure.busy ? BUSY_ATTEMPTS : failure.status === 503 ? UNAVAILABLE_ATTEMPTS : 1)) throw failure;
      await new Promise(resume => setTimeout(resume, BUSY_MILLIS));
    }
  }
};

export const isItemId = text => /^[1-9][0-9]{0,9}-[0-9]{1,18}(\.[0-9a-f]{1,8})?$/.test(text?.trim());

/** Returns one page of items: of the queue, or of `values.group`. An id is no text of its item, so a search looks it up too. */
export const getItems = async (values, signal) => {
  const path = values.group ? 'group-items' : 'items';
  const { queue, group, state, match, from } = values;
  const byId = !from && isItemId(match) ? (await get(path, { queue, group, state, id: match.trim() }, signal)).items : [];
  const page = await get(path, values, signal);
  return { ...page, items: [...byId, ...page.items.filter(({ id }) => id !== byId[0]?.id)] };
};

/**
 * Lists items until there are `wanted` or the listing ends; one answer of the node can be short or empty although more follow.
 * Calls `found` with the items of each answer, and returns the cursor of the rest, or null.
 */
export const listItems = async (values, wanted, signal, found) => {
  let { from } = values;
  let missing = wanted;
  do {
    const page = await getItems({ ...values, from, count: missing }, signal);
    found(page.items);
    missing -= page.items.length;
    from = page.next;
  } while (from && missing > 0);
  return from;
};

/** Returns the first `wanted` queues that contain `match` and pass the test, and whether there may be more. */
export const listQueues = async (match, test, wanted, signal) => {
  const queues = [];
  let from = null;
  do {
    const page = await get('queues', { match, from }, signal);
    queues.push(...page.queues.filter(test));
    from = page.next;
  } while (from && queues.length < wanted);
  return { queues: queues.slice(0, wanted), more: Boolean(from) || queues.length > wanted };
};
