// The view of one queue or of one of its groups: its figures, then its overview or a list of its items.
import { setPaused } from './actions.js';
import { href } from './address.js';
import { briefCausesPart } from './causes.js';
import { charts, OF_ONE_QUEUE } from './chart.js';
import { hideGroups, readGroups } from './groups.js';
import { showHeadline } from './headline.js';
import { isOverview, openItems } from './items.js';
import { showKeepDone } from './keep-done.js';
import { figureClass, figureText } from './queues.js';
import { get } from './requests.js';
import { showTasks } from './tasks.js';
import { $, bytes, describe, duration, make, named, say, visible, whole } from './text.js';

const chartsPart = charts($('queue-charts'), OF_ONE_QUEUE);
let place = {};
let paused = false;

/** The queue in console.json, if it is there. Its figures need no secret and no majority, but can be a second old. */
let listed;

/** The cluster's last answer, which names workers and quotes failures. Undefined before the first, and null while `listed` replaces it. */
let described;

/** Between the tabs of one queue, its figures stay, and so does their age. */
let part = null;

/** A healthy queue needs no notice. */
const showDiagnosis = ({ diagnosis }) => {
  const text = diagnosis?.text;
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

const showQueue = queue => {
  $('headline').hidden = $('pause').hidden = false;
  $('overview').hidden = $('overview-end').hidden = !isOverview(place);
  showHeadline(queue);
  paused = queue.paused;
  say($('pause'), paused ? 'Resume queue' : 'Pause queue');
  showDiagnosis(queue);
  showTasks(queue);
  describe($('figures'), [
    ...[...queue.options ?? [], ...queue.settings ?? []].map(setting => settingFigure(setting, queue)),
    queue.fair && ['Groups', whole(queue.groups)],
    queue.heldGroups > 0 && ['Held groups', whole(queue.heldGroups)],
    ['Bytes', bytes(queue.bytes)],
    ['Id', String(queue.id)]]);
  describe($('outcomes'), entries(OUTCOMES, queue));
};

const show = queue => {
  $('queue-view').classList.remove('missing');
  if (!place.group) showQueue(queue);
  showKeepDone(queue);
};

const showNothing = () => {
  $('headline').hidden = $('overview').hidden = $('overview-end').hidden = $('pause').hidden = true;
  $('queue-view').classList.add('missing');
  say($('verdict'), '');
  say($('queue-news'), '');
  hideGroups();
};

const showListed = () => listed ? show(listed) : showNothing();

const queuePart = ({ queue: label, group }) => ({
  title: group ? 'the group' : 'the queue',
  shownIn: ['headline', 'tasks', 'queue-figures', 'groups', 'group-figures'],
  read: async signal => {
    const queue = await get('queue', { queue: label }, signal);
    const showGroups = group || isOverview(place) ? await readGroups(queue, group, signal) : hideGroups;
    return () => {
      described = { ...queue, failureRatio: listed?.failureRatio };
      show(described);
      showGroups();
    };
  },
  drop: failure => {
    if (!failure.isRefusal && (!listed || group)) return false;
    described = null;
    hideGroups();
    showListed();
    return true;
  },
});

$('pause').addEventListener('click', () => setPaused(place.queue, !paused));

export const queueView = {
  element: $('queue-view'),

  open(newPlace, figures) {
    const isSame = newPlace.queue === place.queue && newPlace.group === place.group && part;
    place = newPlace;
    listed = figures.queues.find(queue => queue.label === place.queue);
    if (!isSame) {
      described = undefined;
      part = queuePart(place);
      showNothing();
    }
    $('groups-part').hidden = true;
    if (described) show(described);
    $('queue-title').replaceChildren(...place.group
      ? [make('a', { href: href({ queue: place.queue }) }, named(place.queue)), make('span', { className: 'zero' }, ' / '), named(place.group)]
      : [named(place.queue)]);
    $('items-title').hidden = !isOverview(place);
    return [part, openItems(place),
      ...isOverview(place) ? [briefCausesPart(place.queue, () => listed), chartsPart(() => (described ?? listed)?.id)] : []];
  },

  show(figures) {
    listed = figures.queues.find(queue => queue.label === place.queue);
    say($('commands'), [listed?.itemsCommand, listed?.retryCommand].filter(Boolean).join('\n'));
    $('terminal').hidden = !listed || Boolean(place.group);
    if (described === null) showListed();
  },

  close() {
    part = null;
  },
};
