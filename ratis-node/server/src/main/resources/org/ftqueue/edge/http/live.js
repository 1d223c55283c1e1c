// @ts-check
// The one mechanism that keeps the page current. The page consists of parts, and each is read again every two seconds. A bar at the top
// of the window names the parts that are older, with their age, and says why a read has failed.
import { Failure } from './requests.js';
import { askForSecret } from './secret.js';
import { steadily } from './steady.js';
import { $, duration, say } from './text.js';

/**
 * @typedef {() => void} Draw
 *
 * @typedef {object} Part
 * @property {string} title names it in the bar
 * @property {string[]} shownIn the ids of the elements that are dimmed while it cannot be read
 * @property {(signal: AbortSignal, preview: (draw: Draw) => void) => Promise<Draw>} read changes nothing on the page. A long first read
 *   can `preview` its progress
 * @property {(failure: Failure) => boolean} [drop] may remove what the part shows after a failure, and returns whether it has
 *
 * @typedef {{ part: Part, reads: AbortController, beganMillis: number, readMillis: number | null, isSlow: boolean, failure: Failure | null }} Watch
 */

const EVERY_MILLIS = 2000;
const OLD_MILLIS = 6000;
const TICK_MILLIS = 1000;

/** A part waits so many times as long as its read took, so that a long scan leaves the node time for other work. */
const REST_FACTOR = 5;

const toggle = /** @type {HTMLInputElement} */ ($('live'));

/** @type {Watch[]} */
let watches = [];

/** @type {(some: Watch[]) => string} */
const titles = some => new Intl.ListFormat('en').format(some.map(({ part }) => part.title));

const showAges = () => {
  const now = Date.now();
  const old = watches.filter(({ readMillis, isSlow, failure }) =>
    readMillis !== null && (!toggle.checked || isSlow || failure || now - readMillis > OLD_MILLIS));
  const awaited = watches.filter(({ readMillis, beganMillis, failure }) => readMillis === null && !failure && now - beganMillis > EVERY_MILLIS);
  const ageMillis = Math.max(TICK_MILLIS, ...old.map(({ readMillis }) => now - (readMillis ?? now)));
  say($('age'), [old.length && `Read ${duration(ageMillis)} ago: ${titles(old)}.`, awaited.length && `Reading ${titles(awaited)} …`]
    .filter(Boolean).join(' '));
  say($('trouble'), [...new Set(watches.flatMap(({ failure }) => failure && failure.status !== 401 ? failure.message : []))].join('\n'));
  const stale = watches.flatMap(({ part, failure, readMillis }) => failure && readMillis !== null ? part.shownIn : []);
  for (const element of document.querySelectorAll('.stale')) element.classList.toggle('stale', stale.includes(element.id));
  for (const id of stale) $(id).classList.add('stale');
};

/** @type {(draw: Draw) => void} */
const redraw = draw => steadily(() => {
  draw();
  showAges();
});

/**
 * Reads and draws a part once, and returns the milliseconds until the next read; null if that needs another secret.
 * @type {(watch: Watch, signal: AbortSignal) => Promise<number | null>}
 */
const renew = async (watch, signal) => {
  const beganMillis = Date.now();
  try {
    const draw = await watch.part.read(signal, preview => { if (watch.readMillis === null && !signal.aborted) redraw(preview); });
    signal.throwIfAborted();
    const restMillis = Math.max(EVERY_MILLIS, REST_FACTOR * (Date.now() - beganMillis));
    Object.assign(watch, { readMillis: beganMillis, isSlow: restMillis > OLD_MILLIS, failure: null });
    redraw(draw);
    return restMillis;
  } catch (failure) {
    if (signal.aborted) return null;
    if (!(failure instanceof Failure)) throw failure;
    watch.failure = failure;
    redraw(() => {
      if (watch.part.drop?.(failure)) watch.readMillis = null;
      if (failure.status === 401) askForSecret(failure.message);
    });
    // Asking again with the same secret would only fill the node's log.
    return [401, 403].includes(failure.status) ? null : EVERY_MILLIS;
  }
};

/** @type {(watch: Watch) => Promise<void>} */
const follow = async watch => {
  watch.reads.abort();
  watch.reads = new AbortController();
  const { signal } = watch.reads;
  do {
    const restMillis = await renew(watch, signal);
    if (restMillis === null) return;
    await new Promise(resume => setTimeout(resume, restMillis));
  } while (!signal.aborted && toggle.checked && !document.hidden);
};

/** Reads all parts now. Answers to earlier requests are dropped, so an older figure never replaces a newer one. */
export const refresh = () => {
  for (const watch of watches) void follow(watch);
};

/**
 * Makes these the parts of the page, and reads them. A part that was there before keeps its age.
 * @type {(parts: Part[]) => void}
 */
export const watchParts = parts => {
  for (const { reads } of watches) reads.abort();
  watches = parts.map(part => watches.find(watch => watch.part === part)
    ?? { part, reads: new AbortController(), beganMillis: Date.now(), readMillis: null, isSlow: false, failure: null });
  showAges();
  refresh();
};

/**
 * Returns a `drop` that clears a part if the cluster has refused its read, as for a queue that was destroyed.
 * @type {(clear: Draw) => (failure: Failure) => boolean}
 */
export const ifRefused = clear => failure => {
  if (failure.isRefusal) clear();
  return failure.isRefusal;
};

toggle.addEventListener('change', () => {
  if (toggle.checked) refresh();
  else for (const { reads, readMillis } of watches) if (readMillis !== null) reads.abort();
  steadily(showAges);
});
$('refresh').addEventListener('click', refresh);
document.addEventListener('visibilitychange', () => { if (!document.hidden && toggle.checked) refresh(); });
setInterval(() => steadily(showAges), TICK_MILLIS);
