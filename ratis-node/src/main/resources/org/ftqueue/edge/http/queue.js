// The view of one queue: its diagnosis, then its overview or a list of its items.
import { changes, setPaused } from './actions.js';
import { showBriefCauses } from './causes.js';
import { charts, OF_ONE_QUEUE } from './chart.js';
import { openGroup, showGroups } from './groups.js';
import { showHeadline } from './headline.js';
import { isOverview, openItems } from './items.js';
import { showKeepDone } from './keep-done.js';
import { renewBars } from './progress.js';
import { figureClass, figureText } from './queues.js';
import { Failure, get } from './requests.js';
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
  { title: 'Cancelled', value: queue => queue.cancelled, format: whole },
];

const entries = (figures, queue) =>
  figures.map(figure => [figure.title, make('span', { className: figureClass(figure, queue) }, figureText(figure, queue))]);

const show = queue => {
  paused = queue.paused;
  $('headline').hidden = false;
  $('overview').hidden = $('overview-end').hidden = !isOverview(place);
  showHeadline(queue);
  $('pause').hidden = false;
  say($('pause'), paused ? 'Resume queue' : 'Pause queue');
  showDiagnosis(queue);
  describe($('figures'), [
    ...[...queue.options ?? [], ...queue.settings ?? []].map(setting => settingFigure(setting, queue)),
    queue.fair && ['Groups', whole(queue.groups)],
    queue.heldGroups > 0 && ['Held groups', whole(queue.heldGroups)],
    ['Bytes', bytes(queue.bytes)],
    ['Id', String(queue.id)]]);
  describe($('outcomes'), entries(OUTCOMES, queue));
  showKeepDone(queue);
  showGroups(isOverview(place) || place.group ? queue : null, signal);
  // Only a fair queue can move or purge one group.
  $('move-form').classList.toggle('unavailable', !queue.fair);
  showCharts(queue.id);
};

const showCommands = queue => {
  say($('commands'), [queue?.itemsCommand, queue?.retryCommand].filter(Boolean).join('\n'));
  $('terminal').hidden = !queue;
};

const showNothing = () => {
  $('headline').hidden = $('overview').hidden = $('overview-end').hidden = $('pause').hidden = true;
  say($('verdict'), '');
  showTasks(null);
  showBriefCauses(null);
  showKeepDone(null);
  showGroups(null);
  say($('queue-news'), '');
  $('queue-news').classList.remove('stuck');
};

/**
 * Asks for the tasks of the queue, and for its figures unless those of console.json are current. That needs a secret and the right to
 * read. `listed` is the queue in console.json, if it is there.
 */
const askCluster = async (listed, isCurrent) => {
  const own = signal;
  if (asking === own) return;
  asking = own;
  try {
    const queue = await get('queue', { queue: label }, own);
    if (listed) Object.assign(queue, { failureRatio: listed.failureRatio, forDeadLetters: listed.forDeadLetters });
    told = queue.diagnosis;
    if (isCurrent) showDiagnosis(listed); else show(queue);
    showTasks(queue);
    if (isOverview(place)) showBriefCauses(queue, own);
  } catch (failure) {
    if (own.aborted) return;
    if (!(failure instanceof Failure)) throw failure;
    if (failure.status === 401 || failure.status === 403) refused = own;
    if (isCurrent) return;
    // The list of items fails alike and says why.
    if (listed) show(listed); else showNothing();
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
    if (place.queue !== label) showNothing();
    label = place.queue;
    signal = newSignal;
    say($('queue-title'), visible(label));
    $('items-title').hidden = !isOverview(place);
    openGroup(place);
    openItems(place, signal);
  },

  update(figures) {
    const listed = figures.queues.find(queue => queue.label === label);
    showCommands(listed);
    const isCurrent = Boolean(listed) && performance.now() - changedMillis > STALE_MILLIS;
    if (isCurrent) show(listed);
    if (!isCurrent || isOverview(place) && refused !== signal) askCluster(listed, isCurrent);
    renewBars($('items'), signal);
  },
};
