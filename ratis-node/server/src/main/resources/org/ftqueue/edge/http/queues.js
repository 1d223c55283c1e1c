// The first view: the last hour, the table of queues with its filter, and the nodes.
import { currentPlace, href } from './address.js';
import { charts, OF_ALL_QUEUES } from './chart.js';
import { showCause } from './diagnosis.js';
import { refresh } from './live.js';
import { showNodes } from './nodes.js';
import { keyed, patch } from './patch.js';
import { listQueues } from './requests.js';
import { showSpace } from './space.js';
import { $, counted, duration, make, percent, rate, say, visible, whole } from './text.js';

/** Most rows that a filter adds from beyond the hundred queues of console.json. */
const MOST_FOUND = 500;
const TYPING_MILLIS = 300;

/** Returns null if no attempt has ended recently: 0 % would look healthy. */
export const failureRatio = queue => queue.recentAttempts === 0 && !queue.failureRatio ? null : queue.failureRatio ?? null;

/** Failures stay in the figures for minutes after their jobs have succeeded or were deleted. */
export const hasFailedJobs = queue => queue.dead + queue.delayed > 0;

/** Returns the place of the jobs behind a queue's recent failures; null if none is left. */
export const failedJobs = queue => failureRatio(queue) && hasFailedJobs(queue) ? { view: 'failures', queue: queue.label } : null;

const inState = state => queue => ({ queue: queue.label, state });

/** The figures of a queue, under the titles of 'ftq queue show'. One with a place links to its items. */
const FIGURES = [
  { title: 'Ready', value: queue => queue.size, format: whole, place: inState('ready') },
  { title: 'Oldest', value: queue => queue.size ? queue.oldestReadyMillis : null, format: duration, help: 'how long the oldest ready item has been ready' },
  { title: 'Dead', value: queue => queue.dead, format: whole, place: inState('dead'), isBad: true },
  { title: 'Failing', value: failureRatio, format: percent, place: failedJobs, isBad: true,
    help: 'share of the attempts that failed in the last 5 to 10 minutes' },
  { title: 'Wait p95', value: queue => queue.waitP95Millis ?? null, format: duration, help: '95 % of the recent jobs were taken within this time' },
  { title: 'Run p95', value: queue => queue.runP95Millis ?? null, format: duration, help: '95 % of the recent attempts ended within this time' },
  { title: 'Leased', value: queue => queue.leased, format: whole, place: inState('leased') },
  { title: 'Delayed', value: queue => queue.delayed, format: whole, place: inState('delayed') },
  { title: 'Pushes/s', value: queue => queue.pushesPerSecond ?? null, format: rate },
  { title: 'Pops/s', value: queue => queue.popsPerSecond ?? null, format: rate, help: 'items popped, acknowledged or moved away, without dead-lettered ones' },
];

export const figureText = (figure, queue) => figure.value(queue) === null ? '–' : figure.format(figure.value(queue));
export const figureClass = (figure, queue) => !figure.value(queue) || figure.place?.(queue) === null ? 'zero' : figure.isBad ? 'bad' : '';

const chartsPart = charts($('all-charts'), OF_ALL_QUEUES);
let figures = null;
let onlyStuck = false;
let typing = 0;

/** The node's answer to a search beyond the queues of console.json; null before the first. */
let found = null;

$('queues').tHead.rows[0].append(...FIGURES.map(({ title, help }) =>
  make('th', { scope: 'col', className: 'number' }, help ? make('abbr', { title: help }, title) : title)));

const figureCell = (figure, queue) => {
  const place = queue.label && figure.place?.(queue);
  const text = figureText(figure, queue);
  return make('td', { className: `number ${figureClass(figure, queue)}` },
    place ? make('a', { href: href(place), tabIndex: figure.value(queue) ? 0 : -1 }, text) : text);
};

/** The row of the other queues has no label. */
const row = queue => {
  const badge = make('span', {});
  showCause(badge, queue.diagnosis?.healthy ? undefined : queue.diagnosis);
  const name = queue.label ? make('a', { href: href({ queue: queue.label }) }, visible(queue.label)) : make('span', {}, `${whole(queue.count)} others`);
  return keyed(String(queue.id), make('tr', {},
    make('th', { scope: 'row' }, make('div', {}, name, badge)), ...FIGURES.map(figure => figureCell(figure, queue))));
};

const isWanted = queue => queue.label.includes($('filter').value) && (!onlyStuck || queue.diagnosis?.stuck);
const isFiltered = () => onlyStuck || $('filter').value !== '';
const needsSearch = () => isFiltered() && figures.others.count > 0;

const showRows = () => {
  const beyond = found?.queues.filter(({ id }) => !figures.queues.some(queue => queue.id === id)) ?? [];
  const shown = [...figures.queues, ...beyond].filter(isWanted);
  patch($('queues').tBodies[0], [...shown, ...!isFiltered() && figures.others.count > 0 ? [figures.others] : []].map(row));
  say($('filter-news'), needsSearch() && !found ? 'Not all queues are searched yet.' : found?.more ? 'More queues may match. Type more of the label.'
    : shown.length || !isFiltered() ? '' : onlyStuck ? 'No such queue is stuck.' : 'No label contains this text. Case matters.');
};

const searchPart = () => ({
  title: 'the table',
  shownIn: ['queues'],
  read: async signal => {
    const answer = needsSearch() ? await listQueues($('filter').value, isWanted, MOST_FOUND, signal) : null;
    return () => {
      found = answer;
      showRows();
    };
  },
});

$('filter').addEventListener('input', () => {
  history.replaceState(null, '', href({ ...currentPlace(), filter: $('filter').value }));
  found = null;
  showRows();
  clearTimeout(typing);
  if (needsSearch()) typing = setTimeout(refresh, TYPING_MILLIS);
});

export const queuesView = {
  element: $('queues-view'),

  open(place, now) {
    figures = now;
    found = null;
    onlyStuck = place.show === 'stuck';
    say($('queues-title'), onlyStuck ? 'Stuck queues' : 'Queues');
    $('filter').value = place.filter ?? '';
    $('queues').tBodies[0].replaceChildren();
    return [searchPart(), chartsPart(() => 0)];
  },

  show(now) {
    figures = now;
    showRows();
    showSpace(now);
    showNodes(now);
    say($('totals'), `${counted(now.queueCount, 'queue')}${now.caller?.sees === 'own' ? ' that you may read' : ''}, ${counted(now.items, 'item')}`
      + (now.pushesPerSecond === null ? '' : `, ${rate(now.pushesPerSecond)}\u00a0pushes/s, ${rate(now.popsPerSecond)}\u00a0pops/s`));
  },
};
