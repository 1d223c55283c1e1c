// How full heap and disk are, and the queues that hold most.
import { patch } from './patch.js';
import { $, bytes, make, named, visible } from './text.js';

const TITLES = { heap: 'Heap', disk: 'Disk' };

const amount = use => `${bytes(use.usedBytes)} of ${bytes(use.limitBytes)}`;

/** A destroyed queue still holds the space of its batches and schedules. */
const isDestroyed = (label, { queues, others }) => !others.count && !queues.some(queue => queue.label === label);

const row = (entry, figures) => make('tr', {},
  make('th', { scope: 'row' }, named(entry.queue), isDestroyed(entry.queue, figures) ? ' (destroyed; its batches or schedules remain)' : ''),
  make('td', { className: 'number' }, bytes(entry.bytes)));

const table = (use, figures) => make('table', {},
  make('thead', {}, make('tr', {}, make('th', { scope: 'col' }, TITLES[use.resource]),
    make('th', { scope: 'col', className: use.nearlyFull ? 'number bad' : 'number' }, amount(use)))),
  make('tbody', {}, ...use.largest.filter(entry => entry.bytes || !isDestroyed(entry.queue, figures)).map(entry => row(entry, figures))));

export const showSpace = figures => patch($('space'), figures.space.map(use => table(use, figures)));

/** Returns a problem for each limit that is near or reached. The tables may be far down the page. */
export const nearLimits = figures => figures.space.filter(use => use.nearlyFull).map(use => ({
  check: `space ${use.resource}`,
  text: `The ${use.resource} of ${figures.node} is ${use.usedBytes < use.limitBytes ? 'nearly ' : ''}full: ${amount(use)}.`
    + (use.largest.length ? ` Queue ${visible(use.largest[0].queue)} holds most, ${bytes(use.largest[0].bytes)}.` : ''),
}));
