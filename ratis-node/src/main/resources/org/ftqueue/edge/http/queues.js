// The first view: the last hour, the table of queues with its filter, and the nodes.
import { href } from './address.js';
import { charts, OF_ALL_QUEUES } from './chart.js';
import { showCause } from './diagnosis.js';
import { showNodes } from './nodes.js';
import { isInUse } from './patch.js';
import { listQueues, reportIn } from './requests.js';
import { showSpace } from './space.js';
import { $, counted, duration, make, percent, rate, say, visible, whole } from './text.js';

/** Most rows that a filter adds from beyond the hundred queues of console.json. */
const MOST_FOUND = 100;
const TYPING_MILLIS = 300;

/** Returns null if no attempt has ended recently: 0 % would look healthy. */
export const failureRatio = queue => queue.recentAttempts === 0 && !queue.failureRatio ? null : queue.failureRatio ?? null;

/** The figures of a queue, under the titles of 'ftq queue show'. One with a state links to those items. */
const FIGURES = [
  { title: 'Ready', value: queue => queue.size, format: whole, state: 'ready' },
  { title: 'Oldest', value: queue => queue.size ? queue.oldestReadyMillis : null, format: duration, help: 'how long the oldest ready item has been ready' },
  { title: 'Dead', value: queue => queue.dead, format: whole, state: 'dead', isBad: true },
  { title: 'Failing', value: failureRatio, format: percent, state: 'retrying', isBad: true,
    help: 'share of the attempts that failed in the last 5 to 10 minutes' },
  { title: 'Wait p95', value: queue => queue.waitP95Millis ?? null, format: duration, help: '95 % of the recent jobs were taken within this time' },
  { title: 'Run p95', value: queue => queue.runP95Millis ?? null, format: duration, help: '95 % of the recent attempts ended within this time' },
  { title: 'Leased', value: queue => queue.leased, format: whole, state: 'leased' },
  { title: 'Delayed', value: queue => queue.delayed, format: whole, state: 'delayed' },
  { title: 'Pushes/s', value: queue => queue.pushesPerSecond ?? null, format: rate },
  { title: 'Pops/s', value: queue => queue.popsPerSecond ?? null, format: rate, help: 'items popped, acknowledged or moved away, without dead-lettered ones' },
];

export const figureText = (figure, queue) => figure.value(queue) === null ? '–' : figure.format(figure.value(queue));
export const figureClass = (figure, queue) => !figure.value(queue) ? 'zero' : figure.isBad ? 'bad' : '';

const showCharts = charts($('all-charts'), OF_ALL_QUEUES);
const rows = new Map();
let figures = null;

/** Queues that the node has found for the filter; they are not kept current. */
let found = [];
let searching = new AbortController();

$('queues').tHead.rows[0].append(...FIGURES.map(({ title, help }) =>
  make('th', { scope: 'col', className: 'number' }, help ? make('abbr', { title: help }, title) : title)));

/** The row of the other queues has no label. */
const newRow = ({ label }) => {
  const link = state => label ? make('a', { href: href({ queue: label, state }) }) : make('span', {});
  return make('tr', {},
    make('th', { scope: 'row' }, make('div', {}, link(), make('span', { className: 'badge' }))),
    ...FIGURES.map(({ state }) => make('td', {}, state ? link(state) : make('span', {}))));
};

const fill = (row, queue) => {
  const [name, badge] = row.cells[0].firstElementChild.children;
  say(name, queue.label ? visible(queue.label) : `${whole(queue.count)} others`);
  name.title = name.textContent;
  showCause(badge, queue.diagnosis?.healthy ? undefined : queue.diagnosis);
  FIGURES.forEach((figure, i) => {
    const cell = row.cells[i + 1];
    say(cell.firstElementChild, figureText(figure, queue));
    cell.className = `number ${figureClass(figure, queue)}`;
    cell.firstElementChild.tabIndex = figure.state && queue.label && figure.value(queue) ? 0 : -1;
  });
};

const showRows = () => {
  const filter = $('filter').value;
  const shown = new Map(figures.queues.filter(queue => queue.label.includes(filter)).map(queue => [queue.id, queue]));
  found.filter(queue => !shown.has(queue.id)).forEach(queue => shown.set(queue.id, queue));
  if (!filter && figures.others.count > 0) shown.set('others', figures.others);
  for (const [id, row] of rows) {
    if (!shown.has(id)) { row.remove(); rows.delete(id); }
  }
  const body = $('queues').tBodies[0];
  const still = isInUse(body);
  [...shown].forEach(([id, queue], at) => {
    const known = rows.get(id);
    const row = known || newRow(queue);
    rows.set(id, row);
    fill(row, queue);
    if (!known || !still && body.rows[at] !== row) body.insertBefore(row, body.rows[at] || null);
  });
};

const applyFilter = async () => {
  const filter = $('filter').value;
  searching.abort();
  searching = new AbortController();
  const { signal } = searching;
  found = [];
  showRows();
  let more = false;
  if (filter && figures.others.count > 0) {
    say($('filter-news'), 'Searching the other queues …');
    await new Promise(resume => setTimeout(resume, TYPING_MILLIS));
    ({ queues: found, more } = await listQueues(filter, () => true, MOST_FOUND, signal));
    showRows();
  }
  say($('filter-news'), more ? 'More queues may match. Type more of the label.'
    : filter && !rows.size ? 'No label contains this text. Case matters.' : '');
};

$('filter').addEventListener('input', () => {
  history.replaceState(null, '', href({ filter: $('filter').value }));
  applyFilter().catch(reportIn($('filter-news')));
});

export const queuesView = {
  element: $('queues-view'),

  open(place, now, signal) {
    figures = now;
    $('filter').value = place.filter ?? '';
    signal.addEventListener('abort', () => searching.abort());
    applyFilter().catch(reportIn($('filter-news')));
  },

  update(now) {
    figures = now;
    showRows();
    showSpace(now);
    showNodes(now);
    showCharts(0);
    say($('totals'), `${counted(now.queueCount, 'queue')}, ${counted(now.items, 'item')}` + (now.pushesPerSecond === null ? ''
      : `, ${rate(now.pushesPerSecond)}\u00a0pushes/s, ${rate(now.popsPerSecond)}\u00a0pops/s`));
  },
};
