// @ts-check
// The tasks of a queue, the slowest first, with their rates, failures and run times.
import { href } from './address.js';
import { cell } from './items.js';
import { keyed, patch } from './patch.js';
import { hasFailedJobs } from './queues.js';
import { $, duration, make, named, rate, say, tableBody, whole } from './text.js';

/** @typedef {import('./types.js').Queue} Queue */
/** @typedef {import('./types.js').Task} Task */

const FIRST_ROWS = 8;

/** @type {Queue | null} */
let latest = null;
let showsAll = false;

/** @type {(millis: number | null) => string} */
const time = millis => millis === null ? '–' : duration(millis);

/** @type {(queue: Queue, task: Task, slowestMillis: number | null) => HTMLElement} */
const row = (queue, task, slowestMillis) => keyed(JSON.stringify(task.task), make('tr', {},
  make('th', { scope: 'row', className: 'task' }, task.task === null ? make('span', { className: 'note' }, 'other jobs') : named(task.task)),
  cell('share', '', make('progress', { max: slowestMillis || 1, value: task.runP95Millis ?? 0, ariaHidden: 'true' })),
  cell('number', 'run p95 ', time(task.runP95Millis)),
  cell('number', 'median ', time(task.runP50Millis)),
  cell('number', 'attempts/s ', rate(task.perSecond)),
  cell('number', 'done ', whole(task.acknowledged)),
  cell('number zero', 'failed ', task.failed && hasFailedJobs(queue)
    ? make('a', { href: href({ view: 'failures', queue: queue.label, task: task.task }), className: 'bad' }, whole(task.failed)) : whole(task.failed))));

/**
 * Shows the tasks in an answer of the path `queue`; nothing for null.
 * @type {(queue: Queue | null) => void}
 */
export const showTasks = queue => {
  latest = queue;
  const tasks = [...queue?.tasks ?? []].sort((one, other) => (other.runP95Millis ?? 0) - (one.runP95Millis ?? 0));
  $('tasks-part').hidden = !tasks.length;
  if (!queue) return;
  $('all-tasks').hidden = tasks.length <= FIRST_ROWS;
  say($('all-tasks'), showsAll ? 'Show the slowest' : `Show all ${tasks.length}`);
  patch(tableBody('tasks'), tasks.slice(0, showsAll ? Infinity : FIRST_ROWS).map(task => row(queue, task, tasks[0].runP95Millis)));
};

$('all-tasks').addEventListener('click', () => {
  showsAll = !showsAll;
  showTasks(latest);
});
