// The view of workers: those that are connected to any node, with their items, and then the items of other holders.
import { href } from './address.js';
import { bodyCell, cell, timeCell } from './items.js';
import { keyed, patch } from './patch.js';
import { progressBar } from './progress.js';
import { get, listItems, listQueues } from './requests.js';
import { $, counted, duration, holderName, make, named, rate, say, whole } from './text.js';

const MOST_QUEUES = 50;
const MOST_ITEMS_OF_QUEUE = 200;

const head = $('workers').tHead;

/** The workers at each node; null before the first answer. The nodes know them also without a majority. */
let nodes = null;

/** The leased items and the recent work of the busiest queues. */
let work = null;

const row = item => keyed(item.id, make('tr', {},
  make('th', { scope: 'row' }, make('a', { href: href({ queue: item.queue, state: 'leased', item: item.id }) }, item.id)),
  cell('name', '', make('a', { href: href({ queue: item.queue, state: 'leased' }) }, named(item.queue))),
  timeCell('taken ', item.holder?.since),
  timeCell('lease expires ', item.dueAt),
  cell('number', 'deliveries ', whole(item.deliveries)),
  bodyCell(item, progressBar(item))));

const recentRow = ({ queue, perSecond, acknowledged, failed, idleMillis }) => keyed(`recent ${queue}`, make('tr', {}, make('td', { colSpan: 6, className: 'recent' },
  make('a', { href: href({ queue }) }, named(queue)),
  `: ${rate(perSecond)} attempts/s, ${whole(acknowledged)} done, ${whole(failed)} failed; the last ended ${duration(idleMillis)} ago`)));

const STATE_BADGES = { idle: 'badge zero', busy: 'badge good', silent: 'badge bad' };

const connectionRow = ({ state, queues, address, node, heardMillis }) => keyed('connection', make('tr', {}, make('td', { colSpan: 6, className: 'connection' },
  make('span', { className: STATE_BADGES[state] }, state), ' Takes from ',
  ...queues.flatMap((queue, index) => [index ? ', ' : '', make('a', { href: href({ queue }) }, named(queue))]),
  `. Connected to ${node} from `, named(address), `, last heard ${duration(heardMillis)} ago.`)));

const holding = count => count ? ` holds ${counted(count, 'item')}` : ' holds no item now';

const group = ({ holder, items, recent, connected }) => keyed(JSON.stringify([holder?.worker, holder?.identity, holder?.address]), make('tbody', {},
  keyed('holder', make('tr', { className: 'holder' }, make('th', { scope: 'rowgroup', colSpan: 6 },
    ...holderName(holder), make('span', { className: 'note' }, connected ? holding(holder.running) : `${holding(items.length)}, and has no known connection`)))),
  ...connected ? [connectionRow(holder)] : [],
  ...recent.map(recentRow),
  ...items.map(row)));

/** While access control is off, a lease may lack the identity of its worker. */
const isHolder = (worker, holder) => (worker?.worker ?? '') === (holder?.worker ?? '') && (!holder?.identity || holder.identity === worker?.identity);

const gaps = () => nodes.map(({ id, answered, complete }) => !answered ? ` The workers at ${id} are missing: that node does not answer.`
  : complete ? '' : ` ${id} has more workers than it can list.`).join('');

const takenMillis = item => Date.parse(item.holder?.since) || 0;

const readWork = async signal => {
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
  return { held, busy, isPart };
};

const show = () => {
  if (!nodes) return;
  const { held, busy, isPart } = work ?? { held: [], busy: [] };
  const entries = nodes.flatMap(({ id: node, workers }) => workers.map(worker =>
    ({ holder: { ...worker, worker: worker.name ?? '', node }, items: [], recent: [], connected: true })));
  entries.sort((one, other) => (other.holder.state === 'silent') - (one.holder.state === 'silent') || one.holder.worker.localeCompare(other.holder.worker));
  const connectedCount = entries.length;
  const entryOf = holder => entries.find(entry => isHolder(entry.holder, holder));
  for (const item of held.sort((one, other) => takenMillis(one) - takenMillis(other))) {
    if (!entryOf(item.holder)) entries.push({ holder: item.holder, items: [], recent: [], connected: false });
    entryOf(item.holder).items.push(item);
  }
  busy.forEach(worker => entryOf(worker)?.recent.push(worker));
  head.hidden = !held.length;
  patch($('workers'), [keyed('head', head.cloneNode(true)), ...entries.map(group)]);
  $('workers').hidden = !$('workers').tBodies.length;
  say($('workers-news'), `${connectedCount ? counted(connectedCount, 'worker') : 'No worker'} connected, in the queues that you may read.${gaps()}`
    + (isPart ? ` Only the first ${MOST_ITEMS_OF_QUEUE} items of the ${MOST_QUEUES} busiest queues are here; each queue lists all its own.` : ''));
};

const part = (title, read, keep) => ({
  title,
  shownIn: [],
  read: async signal => {
    const answer = await read(signal);
    return () => {
      keep(answer);
      show();
    };
  },
});

export const workersView = {
  element: $('workers-view'),

  open() {
    nodes = work = null;
    $('workers').replaceChildren();
    say($('workers-news'), '');
    return [
      part('workers', signal => get('workers', {}, signal), answer => { nodes = answer.nodes; }),
      part('the jobs of workers', readWork, answer => { work = answer; })];
  },
};
