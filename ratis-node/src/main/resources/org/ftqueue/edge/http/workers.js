// The view of workers: those that hold an item, with their items, and those that have finished one in the last minute.
import { href } from './address.js';
import { bodyCell, cell, timeCell } from './items.js';
import { progressBar, renewBars } from './progress.js';
import { get, listItems, listQueues, reportIn, upgradeNote } from './requests.js';
import { $, counted, duration, holderName, make, named, rate, say, whole } from './text.js';

const MOST_QUEUES = 50;
const MOST_ITEMS_OF_QUEUE = 200;

let shownSignal = null;

const row = item => make('tr', {},
  make('th', { scope: 'row' }, make('a', { href: href({ queue: item.queue, state: 'leased', item: item.id }) }, item.id)),
  cell('name', '', make('a', { href: href({ queue: item.queue, state: 'leased' }) }, named(item.queue))),
  timeCell('taken ', item.holder?.since),
  timeCell('lease expires ', item.dueAt),
  cell('number', 'deliveries ', whole(item.deliveries)),
  bodyCell(item, progressBar(item)));

const recentRow = ({ queue, perSecond, acknowledged, failed, idleMillis }) => make('tr', {}, make('td', { colSpan: 6, className: 'recent' },
  make('a', { href: href({ queue }) }, named(queue)),
  `: ${rate(perSecond)} attempts/s, ${whole(acknowledged)} done, ${whole(failed)} failed; the last ended ${duration(idleMillis)} ago`));

const group = ({ holder, items, recent }) => make('tbody', {},
  make('tr', { className: 'holder' }, make('th', { scope: 'rowgroup', colSpan: 6 },
    ...holderName(holder), make('span', { className: 'note' }, items.length ? ` holds ${counted(items.length, 'item')}` : ' holds no item now'))),
  ...recent.map(recentRow),
  ...items.map(row));

const takenMillis = item => Date.parse(item.holder?.since) || 0;

const load = async signal => {
  say($('workers-news'), 'Asking the node …');
  const { queues } = await listQueues('', queue => queue.leased || queue.recentAttempts, Infinity, signal);
  queues.sort((one, other) => other.leased - one.leased || other.recentAttempts - one.recentAttempts);
  const held = [];
  const busy = [];
  let isPart = queues.length > MOST_QUEUES;
  for (const { label: queue, leased, recentAttempts } of queues.slice(0, MOST_QUEUES)) {
    if (leased) await listItems({ queue, state: 'leased' }, MOST_ITEMS_OF_QUEUE, signal, items => held.push(...items));
    const { workers = [] } = recentAttempts ? await get('queue', { queue }, signal) : {};
    busy.push(...workers.map(worker => ({ ...worker, queue })));
    isPart ||= leased > MOST_ITEMS_OF_QUEUE;
  }
  const byHolder = new Map();
  const entryOf = holder => {
    const key = JSON.stringify([holder?.identity ?? '', holder?.worker ?? '']);
    if (!byHolder.has(key)) byHolder.set(key, { holder, items: [], recent: [] });
    return byHolder.get(key);
  };
  held.sort((one, other) => takenMillis(one) - takenMillis(other)).forEach(item => entryOf(item.holder).items.push(item));
  busy.forEach(worker => entryOf(worker).recent.push(worker));
  $('workers').append(...[...byHolder.values()].map(group));
  $('workers').hidden = !byHolder.size;
  $('workers').tHead.hidden = !held.length;
  say($('workers-news'), !byHolder.size ? 'No worker has held an item in the last minute, in the queues that you may read.'
    : `${counted(byHolder.size, 'worker')} with ${counted(held.length, 'item')}, the longest held first. A worker is listed until it has been idle for a minute.`
      + (isPart ? ` Only the first ${MOST_ITEMS_OF_QUEUE} items of the ${MOST_QUEUES} busiest queues are here; each queue lists all its own.` : ''));
};

export const workersView = {
  element: $('workers-view'),

  open(place, figures, signal) {
    shownSignal = signal;
    $('workers').replaceChildren($('workers').tHead);
    $('workers').hidden = true;
    say($('workers-news'), upgradeNote(figures, 'The list of workers needs'));
    if (figures.level >= 3) load(signal).catch(reportIn($('workers-news')));
  },

  update() {
    renewBars($('workers'), shownSignal);
  },
};
