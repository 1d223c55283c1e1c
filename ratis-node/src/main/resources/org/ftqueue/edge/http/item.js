// The view of one item: its record, result, last failure, body and attributes.
import { canBeRetried, deleteItems, retryItems } from './actions.js';
import { href } from './address.js';
import { batchLink } from './batches.js';
import { bytesOf, forms, sizeNote } from './body.js';
import { get, reportIn, upgradeNote } from './requests.js';
import { $, describe, holderName, make, named, relative, say, timeOfDay, visibleLines, whole } from './text.js';

let shown = null;

/** Returns an entry of a description list; false if the time is unknown. */
const time = (term, instant) => Boolean(instant) && [term, relative(instant), make('small', {}, timeOfDay(instant))];
const queueLink = label => make('a', { href: href({ queue: label }) }, named(label));

/** Shows a body or a result in the elements whose ids begin with `id`. */
const showBytes = (id, item) => {
  const bytes = bytesOf(item);
  const buttons = forms(bytes, item.length).map(([name, text]) => {
    const button = make('button', { type: 'button' }, name);
    button.addEventListener('click', () => {
      say($(id), text);
      $(id).classList.toggle('unwrapped', name === 'Hex');
      buttons.forEach(each => each.setAttribute('aria-pressed', String(each === button)));
    });
    return button;
  });
  $(`${id}-forms`).replaceChildren(...buttons);
  buttons[0].click();
  say($(`${id}-size`), sizeNote(bytes, item.length));
};

const showFailure = failure => {
  $('failure').hidden = !failure;
  if (!failure) return;
  say($('failure-reason'), visibleLines(failure.reason));
  describe($('failure-record'), [
    time('Failed', failure.at),
    failure.worker && ['Worker', ...holderName(failure.worker)],
    ['Failed in', queueLink(failure.queue)]]);
};

const show = item => {
  const leased = item.state === 'leased';
  describe($('item-record'), [
    ['State', make('span', { className: item.state === 'dead' ? 'bad' : '' }, item.state)],
    ['Queue', queueLink(item.queue)],
    Boolean(item.group) && ['Group', named(item.group)],
    Boolean(item.batch) && ['Batch', batchLink(item.batch)],
    ['Deliveries', whole(item.deliveries)],
    time('Pushed', item.pushedAt),
    time('Done', item.doneAt),
    leased && ['Holder', ...holderName(item.holder)],
    time('Taken', item.holder?.since),
    time(leased ? 'Lease expires' : 'Due', item.dueAt),
    time('Expires', item.expiresAt)]);
  showFailure(item.failure);
  showBytes('body', item);
  $('result-part').hidden = !item.result;
  if (item.result) showBytes('result', item.result);
  const attributes = Object.entries(item.attributes);
  $('attributes-part').hidden = !attributes.length;
  $('attributes').tBodies[0].replaceChildren(...attributes.map(([name, value]) =>
    make('tr', {}, make('th', { scope: 'row' }, named(name)), make('td', {}, visibleLines(value)))));
  $('item-delete').hidden = item.state === 'done';
  $('item-retry').hidden = !canBeRetried(item);
  say($('item-retry'), item.state === 'delayed' ? 'Run now' : 'Retry');
};

const load = async (place, level, signal) => {
  say($('item-news'), 'Asking the node …');
  const [item] = (await get(level < 4 ? 'items' : 'item-status', { queue: place.queue, id: place.item }, signal)).items;
  say($('item-news'), item ? '' : 'This item is not in the queue or among its dead letters. It may be done, deleted or moved.');
  if (!item) return;
  shown = { queue: place.queue, item };
  show(item);
  $('item').hidden = $('item-actions').hidden = false;
};

$('item-retry').addEventListener('click', () => retryItems(shown.queue, [shown.item]));
$('item-delete').addEventListener('click', () => deleteItems(shown.queue, [shown.item]));

export const itemView = {
  element: $('item-view'),

  open(place, figures, signal) {
    $('item-queue').replaceChildren(named(place.queue));
    $('item-queue').href = href({ ...place, item: null });
    $('item-title').replaceChildren(named(place.item));
    $('item').hidden = $('item-actions').hidden = true;
    say($('item-news'), upgradeNote(figures, 'Finding an item by its id needs'));
    if (figures.level >= 3) load(place, figures.level, signal).catch(reportIn($('item-news')));
  },
};
