// How full heap and disk are, and the queues that hold most.
import { $, bytes, make, named, visible } from './text.js';

const TITLES = { heap: 'Heap', disk: 'Disk' };

const amount = use => `${bytes(use.usedBytes)} of ${bytes(use.limitBytes)}`;

const row = entry => make('tr', {},
  make('th', { scope: 'row' }, named(entry.queue)), make('td', { className: 'number' }, bytes(entry.bytes)));

const table = use => make('table', {},
  make('thead', {}, make('tr', {}, make('th', { scope: 'col' }, TITLES[use.resource]),
    make('th', { scope: 'col', className: use.nearlyFull ? 'number bad' : 'number' }, amount(use)))),
  make('tbody', {}, ...use.largest.map(row)));

export const showSpace = figures => $('space').replaceChildren(...figures.space.map(table));

/** Returns a problem for each limit that is near or reached. The tables may be far down the page. */
export const nearLimits = figures => figures.space.filter(use => use.nearlyFull).map(use => ({
  check: `space ${use.resource}`,
  text: `The ${use.resource} of ${figures.node} is ${use.usedBytes < use.limitBytes ? 'nearly ' : ''}full: ${amount(use)}.`
    + (use.largest.length ? ` Queue ${visible(use.largest[0].queue)} holds most, ${bytes(use.largest[0].bytes)}.` : ''),
}));
