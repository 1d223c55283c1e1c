// @ts-check
// The progress bar of a job. In a list, which otherwise stands still, the bars of running jobs move.
import { patch } from './patch.js';
import { Failure, getItems } from './requests.js';
import { make, named, whole } from './text.js';

/** @typedef {import('./types.js').Item} Item */
/** @typedef {import('./types.js').Progress} Progress */

const MOST_QUEUES = 5;
const MOST_ITEMS = 200;

/**
 * The job of each bar in a list, if it was running.
 * @type {WeakMap<Element, Item>}
 */
const running = new WeakMap();
let asking = false;

/**
 * Returns the nodes of a bar and its words. Without a total there is no share, and so no bar.
 * @type {(progress: Progress) => HTMLElement[]}
 */
export const progressNodes = ({ done, total, text }) => [
  ...total ? [make('progress', { max: total, value: done, ariaLabel: 'Progress of the job' })] : [],
  make('div', {},
    total ? `${whole(done)} of ${whole(total)} (${Math.min(100, Math.floor(100 * done / total))}\u00a0%)` : `${whole(done)} done`,
    ...text ? [' · ', named(text)] : [])];

/**
 * Returns the bar of a listed item; an empty text if it has reported no progress.
 * @type {(item: Item) => HTMLElement | string}
 */
export const progressBar = item => {
  if (!item.progress) return '';
  const bar = make('div', { className: 'progress' }, ...progressNodes(item.progress));
  if (item.state === 'leased') running.set(bar, item);
  return bar;
};

/** @type {(queue: string, bars: Element[], signal: AbortSignal) => Promise<void>} */
const renewQueue = async (queue, bars, signal) => {
  /** @type {{ items: Item[], next: string | null }} */
  const { items, next } = await getItems({ queue, state: 'leased', count: MOST_ITEMS }, signal);
  for (const bar of bars.filter(each => running.get(each)?.queue === queue)) {
    const progress = items.find(item => item.id === running.get(bar)?.id)?.progress;
    if (progress) patch(bar, progressNodes(progress));
    else if (!next) patch(bar, [make('div', { className: 'zero' }, 'not running any more')]);
  }
};

/**
 * Renews the bars in a table, unless that is under way.
 * @type {(table: Element, signal: AbortSignal) => Promise<void>}
 */
export const renewBars = async (table, signal) => {
  if (asking) return;
  asking = true;
  try {
    const bars = [...table.querySelectorAll('.progress')];
    const queues = new Set(bars.flatMap(bar => running.get(bar)?.queue ?? []));
    for (const queue of [...queues].slice(0, MOST_QUEUES)) await renewQueue(queue, bars, signal);
  } catch (failure) {
    // The page reports a silent node when it asks for the figures.
    if (!signal.aborted && !(failure instanceof Failure)) throw failure;
  } finally {
    asking = false;
  }
};
