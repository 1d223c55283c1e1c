// The view of one queue: its figures and their last hour, pause and resume, and its items.
import { changes, setPaused } from './actions.js';
import { charts, OF_ONE_QUEUE } from './chart.js';
import { openFirstItem, updateFirstItem } from './first-item.js';
import { openGroup, showGroups } from './groups.js';
import { openItems } from './items.js';
import { showKeepDone } from './keep-done.js';
import { figureClass, FIGURES, figureText } from './queues.js';
import { Failure, get, upgradeNote } from './requests.js';
import { $, bytes, describe, duration, make, say, visible, whole } from './text.js';

/** The figures of console.json are up to a second old, and a follower can lag. After a change, the cluster is asked for so long. */
const STALE_MILLIS = 3000;

/** An item that has been ready for less is not called stuck. */
const STUCK_MILLIS = 30000;

const showCharts = charts($('queue-charts'), OF_ONE_QUEUE);
let label = '';
let signal = null;
let asking = null;
let changedMillis = -Infinity;
let paused = false;

const diagnosis = queue => {
  if (queue.paused) return 'This queue is paused. It accepts pushes and delivers nothing; existing leases stay valid.';
  if (queue.forDeadLetters || queue.oldestReadyMillis < STUCK_MILLIS || queue.popsPerSecond !== 0) return '';
  if (queue.failureRatio === 1) return 'Every recent attempt has failed. Retrying and Dead show why.';
  if (queue.fair) return `An item has been ready for ${duration(queue.oldestReadyMillis)}, and none was finished in the last 10 seconds. If no limit holds the groups below, check that the workers run.`;
  if (queue.rate && !queue.leased) return `This queue delivers at most ${queue.rate}, so ready items wait for their turn. If none leaves in that time, check that its workers run.`;
  return `An item has been ready for ${duration(queue.oldestReadyMillis)}, and none was finished in the last 10 seconds. `
    + (queue.leased ? 'The leased items show which workers are busy.' : 'Check that its workers run.')
    + (queue.delayed ? ' A delayed item holds back the later items of its group, if it has one.' : '');
};

const SETTING_FORMATS = { BYTES: bytes, MILLIS: duration, SWITCH: on => on ? 'yes' : 'no' };

const settingFigure = ({ name, title, kind }, queue) => [
  title[0].toUpperCase() + title.slice(1) + (kind === 'RATE' ? ' limit' : ''),
  (SETTING_FORMATS[kind] ?? String)(queue[name])];

const OUTCOMES = [
  { title: 'Acknowledged', value: queue => queue.acknowledged, format: whole },
  { title: 'Failed attempts', value: queue => queue.failed, format: whole, isBad: true },
  { title: 'Dead-lettered', value: queue => queue.deadLettered, format: whole, isBad: true },
  { title: 'Dropped', value: queue => queue.dropped, format: whole, isBad: true },
  { title: 'Kept as done', value: queue => queue.done, format: whole },
];

const entries = (figures, queue) =>
  figures.map(figure => [figure.title, make('span', { className: figureClass(figure, queue) }, figureText(figure, queue))]);

const show = (queue, level) => {
  paused = queue.paused;
  $('queue-figures').hidden = false;
  $('pause').hidden = level < 3;
  say($('pause'), paused ? 'Resume queue' : 'Pause queue');
  say($('queue-news'), diagnosis(queue));
  describe($('figures'), [
    ...entries(FIGURES, queue),
    ...(queue.settings ?? []).map(setting => settingFigure(setting, queue)),
    queue.fair && ['Groups', whole(queue.groups)],
    ['Bytes', bytes(queue.bytes)],
    ['Id', String(queue.id)]]);
  $('outcomes').hidden = $('queue-charts').lastElementChild.hidden = level < 4;
  describe($('outcomes'), entries(OUTCOMES, queue));
  showKeepDone(queue);
  showGroups(queue, signal, level);
  showCharts(queue.id);
  if (level < 3) updateFirstItem(queue);
};

const showCommands = (queue, level) => {
  const commands = level < 3 ? [queue?.topCommand, queue?.moveCommand] : [queue?.itemsCommand, queue?.retryCommand];
  say($('commands'), commands.filter(Boolean).join('\n'));
  $('terminal').hidden = !queue;
};

const showNothing = why => {
  $('queue-figures').hidden = $('pause').hidden = true;
  showKeepDone(null);
  showGroups(null);
  say($('queue-news'), why);
};

/** Asks for a queue that console.json lacks or may have in an old state. That needs a secret and the right to read. */
const askCluster = async (listed, level) => {
  const own = signal;
  if (asking === own) return;
  asking = own;
  try {
    const queue = await get('queue', { queue: label }, own);
    show(listed ? { ...queue, failureRatio: listed.failureRatio, forDeadLetters: listed.forDeadLetters } : queue, level);
  } catch (failure) {
    if (own.aborted) return;
    if (!(failure instanceof Failure)) throw failure;
    // From level 3 on, the list of items fails alike and says why.
    if (listed) show(listed, level); else showNothing(level < 3 ? failure.message : '');
  } finally {
    if (asking === own) asking = null;
  }
};

changes.addEventListener('changed', () => { changedMillis = performance.now(); });
$('pause').addEventListener('click', () => setPaused(label, !paused));

export const queueView = {
  element: $('queue-view'),

  open(place, figures, newSignal) {
    if (place.queue !== label) showNothing('');
    label = place.queue;
    signal = newSignal;
    say($('queue-title'), visible(label));
    $('items-part').hidden = figures.level < 3;
    $('first-part').hidden = figures.level >= 3;
    say($('first-part').querySelector('.upgrade'), upgradeNote(figures, 'Lists of items, search, failures, retry by id and pause need'));
    openGroup(place);
    if (figures.level < 3) openFirstItem(place); else openItems(place, figures, signal);
  },

  update(figures) {
    const listed = figures.queues.find(queue => queue.label === label);
    showCommands(listed, figures.level);
    if (listed && performance.now() - changedMillis > STALE_MILLIS) show(listed, figures.level);
    else askCluster(listed, figures.level);
  },
};
