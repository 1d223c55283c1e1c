// The view of one queue: its diagnosis, then its overview or a list of its items.
import { changes, setPaused } from './actions.js';
import { showBriefCauses } from './causes.js';
import { charts, OF_ONE_QUEUE } from './chart.js';
import { openFirstItem, updateFirstItem } from './first-item.js';
import { openGroup, showGroups } from './groups.js';
import { showHeadline } from './headline.js';
import { isOverview, openItems } from './items.js';
import { showKeepDone } from './keep-done.js';
import { renewBars } from './progress.js';
import { figureClass, figureText } from './queues.js';
import { Failure, get, upgradeNote } from './requests.js';
import { showTasks } from './tasks.js';
import { $, bytes, describe, duration, make, say, visible, whole } from './text.js';

/** The figures of console.json are up to a second old, and a follower can lag. After a change, the cluster is asked for so long. */
const STALE_MILLIS = 3000;

const showCharts = charts($('queue-charts'), OF_ONE_QUEUE);
let label = '';
let place = {};
let signal = null;
let asking = null;
let changedMillis = -Infinity;
let paused = false;

/** The signal of a view whose secret was refused. Asking again would only fill the node's log. */
let refused = null;

/** The diagnosis that the cluster gave this reader. Unlike that of console.json, it names workers and quotes failures. */
let told = null;

/** A healthy queue needs no notice. */
const showDiagnosis = ({ diagnosis }) => {
  const { text } = told?.cause === diagnosis?.cause && told ? told : diagnosis ?? {};
  say($('queue-news'), text && !diagnosis.healthy ? `${visible(text[0].toUpperCase() + text.slice(1))}.` : '');
  $('queue-news').classList.toggle('stuck', Boolean(diagnosis?.stuck));
};

const SETTING_FORMATS = { BYTES: bytes, MILLIS: duration, SWITCH: on => on ? 'yes' : 'no' };

const settingFigure = ({ name, title, kind, text }, queue) => [
  title[0].toUpperCase() + title.slice(1) + (kind === 'RATE' ? ' limit' : ''),
  text ?? (SETTING_FORMATS[kind] ?? String)(queue[name])];

const OUTCOMES = [
  { title: 'Acknowledged', value: queue => queue.acknowledged, format: whole },
  { title: 'Failed attempts', value: queue => queue.failed, format: whole, isBad: true },
  { title: 'Dead-lettered', value: queue => queue.deadLettered, format: whole, isBad: true },
  { title: 'Dropped', value: queue => queue.dropped, format: whole, isBad: true },
  { title: 'Kept as done', value: queue => queue.done, format: whole },
  { title: 'Cancelled', value: queue => queue.cancelled ?? null, format: whole },
];

const entries = (figures, queue) =>
  figures.map(figure => [figure.title, make('span', { className: figureClass(figure, queue) }, figureText(figure, queue))]);

const show = (queue, level) => {
  paused = queue.paused;
  $('headline').hidden = false;
  $('overview').hidden = $('overview-end').hidden = level >= 3 && !isOverview(place);
  showHeadline(queue);
  $('pause').hidden = level < 3;
  say($('pause'), paused ? 'Resume queue' : 'Pause queue');
  showDiagnosis(queue);
  describe($('figures'), [
    ...[...queue.options ?? [], ...queue.settings ?? []].map(setting => settingFigure(setting, queue)),
    queue.fair && ['Groups', whole(queue.groups)],
    ['Bytes', bytes(queue.bytes)],
    ['Id', String(queue.id)]]);
  $('outcomes').parentElement.hidden = $('queue-charts').lastElementChild.hidden = level < 4;
  describe($('outcomes'), entries(OUTCOMES, queue));
  showKeepDone(queue);
  showGroups(isOverview(place) || place.group ? queue : null, signal, level);
  // Only a fair queue can move or purge one group.
  $('move-form').classList.toggle('unavailable', !queue.fair);
  showCharts(queue.id);
  if (level < 3) updateFirstItem(queue);
};

const showCommands = (queue, level) => {
  const commands = level < 3 ? [queue?.topCommand, queue?.moveCommand] : [queue?.itemsCommand, queue?.retryCommand];
  say($('commands'), commands.filter(Boolean).join('\n'));
  $('terminal').hidden = !queue;
};

const showNothing = why => {
  $('headline').hidden = $('overview').hidden = $('overview-end').hidden = $('pause').hidden = true;
  say($('verdict'), '');
  showTasks(null);
  showBriefCauses(null);
  showKeepDone(null);
  showGroups(null);
  say($('queue-news'), why);
  $('queue-news').classList.remove('stuck');
};

/**
 * Asks for the tasks of the queue, and for its figures unless those of console.json are current. That needs a secret and the right to
 * read. `listed` is the queue in console.json, if it is there.
 */
const askCluster = async (listed, isCurrent, level) => {
  const own = signal;
  if (asking === own) return;
  asking = own;
  try {
    const queue = await get('queue', { queue: label }, own);
    if (listed) Object.assign(queue, { failureRatio: listed.failureRatio, forDeadLetters: listed.forDeadLetters });
    told = queue.diagnosis;
    if (isCurrent) showDiagnosis(listed); else show(queue, level);
    showTasks(queue);
    if (level >= 4 && isOverview(place)) showBriefCauses(queue, own);
  } catch (failure) {
    if (own.aborted) return;
    if (!(failure instanceof Failure)) throw failure;
    if (failure.status === 401 || failure.status === 403) refused = own;
    if (isCurrent) return;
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

  open(newPlace, figures, newSignal) {
    place = newPlace;
    told = null;
    if (place.queue !== label) showNothing('');
    label = place.queue;
    signal = newSignal;
    say($('queue-title'), visible(label));
    $('items-part').hidden = $('queue-tabs').hidden = figures.level < 3;
    $('first-part').hidden = figures.level >= 3;
    say($('first-part').querySelector('.upgrade'), upgradeNote(figures, 'Lists of items, search, failures, retry by id and pause need'));
    $('items-title').hidden = !isOverview(place);
    openGroup(place);
    if (figures.level < 3) openFirstItem(place); else openItems(place, figures, signal);
  },

  update(figures) {
    const listed = figures.queues.find(queue => queue.label === label);
    showCommands(listed, figures.level);
    const isCurrent = Boolean(listed) && performance.now() - changedMillis > STALE_MILLIS;
    if (isCurrent) show(listed, figures.level);
    if (!isCurrent || isOverview(place) && refused !== signal) askCluster(listed, isCurrent, figures.level);
    renewBars($('items'), signal);
  },
};
