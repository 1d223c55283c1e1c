// The view of workers: the leased items of all queues, by their holders. The cluster knows no worker that holds nothing.
import { href } from './address.js';
import { bodyCell, cell, timeCell } from './items.js';
import { listItems, listQueues, reportIn, upgradeNote } from './requests.js';
import { $, counted, holderName, make, named, say, whole } from './text.js';

const MOST_QUEUES = 50;
const MOST_ITEMS_OF_QUEUE = 200;

const row = item => make('tr', {},
  make('th', { scope: 'row' }, make('a', { href: href({ queue: item.queue, state: 'leased', item: item.id }) }, item.id)),
  cell('name', '', make('a', { href: href({ queue: item.queue, state: 'leased' }) }, named(item.queue))),
  timeCell('taken ', item.holder?.since),
  timeCell('lease expires ', item.dueAt),
  cell('number', 'deliveries ', whole(item.deliveries)),
  bodyCell(item));

const group = items => make('tbody', {},
  make('tr', { className: 'holder' }, make('th', { scope: 'rowgroup', colSpan: 6 },
    ...holderName(items[0].holder), make('span', { className: 'note' }, ` holds ${counted(items.length, 'item')}`))),
  ...items.map(row));

const takenMillis = item => Date.parse(item.holder?.since) || 0;

const load = async signal => {
  say($('workers-news'), 'Asking the node …');
  const { queues, more } = await listQueues('', queue => queue.leased > 0, MOST_QUEUES, signal);
  const held = [];
  let isPart = more;
  for (const { label, leased } of queues) {
    await listItems({ queue: label, state: 'leased' }, MOST_ITEMS_OF_QUEUE, signal, items => held.push(...items));
    isPart ||= leased > MOST_ITEMS_OF_QUEUE;
  }
  const byHolder = new Map();
  for (const item of held.sort((one, other) => takenMillis(one) - takenMillis(other))) {
    const key = JSON.stringify([item.holder?.identity ?? '', item.holder?.worker ?? '']);
    if (!byHolder.has(key)) byHolder.set(key, []);
    byHolder.get(key).push(item);
  }
  $('workers').append(...[...byHolder.values()].map(group));
  $('workers').hidden = !held.length;
  say($('workers-news'), !held.length ? 'No worker holds an item of a queue that you may read.'
    : `${counted(byHolder.size, 'worker')} with ${counted(held.length, 'item')}, the longest held first. Idle workers are not listed.`
      + (isPart ? ` Only the first ${MOST_ITEMS_OF_QUEUE} items of the first ${MOST_QUEUES} queues are here; each queue lists all its own.` : ''));
};

export const workersView = {
  element: $('workers-view'),

  open(place, figures, signal) {
    $('workers').replaceChildren($('workers').tHead);
    $('workers').hidden = true;
    say($('workers-news'), upgradeNote(figures, 'The list of workers needs'));
    if (figures.level >= 3) load(signal).catch(reportIn($('workers-news')));
  },
};
