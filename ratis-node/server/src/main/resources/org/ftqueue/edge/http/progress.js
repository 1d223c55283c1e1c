// @ts-check
// The progress bar of a job.
import { make, named, whole } from './text.js';

/** @typedef {import('./types.js').Item} Item */
/** @typedef {import('./types.js').Progress} Progress */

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
export const progressBar = item => item.progress ? make('div', { className: 'progress' }, ...progressNodes(item.progress)) : '';
