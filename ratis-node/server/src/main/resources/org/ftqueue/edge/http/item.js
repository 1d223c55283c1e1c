// The view of one item: its record, progress, steps, result, last failure, body and attributes.
import { canBeCancelled, canBeRetried, cancelItems, canStartOver, deleteItems, retryFromStart, retryItems } from './actions.js';
import { href } from './address.js';
import { batchLink } from './batches.js';
import { argumentsOf, bytesOf, forms, sizeNote } from './body.js';
import { ifRefused } from './live.js';
import { keyed, patch } from './patch.js';
import { progressNodes } from './progress.js';
import { canBeEdited, followInEditor, openEditor, showDraft } from './repair.js';
import { get } from './requests.js';
import { $, describe, holderName, make, named, relative, say, timeOfDay, visibleLines, whole } from './text.js';

/** The queue of the address, and the item once it is known. */
let shown = null;

/** Returns an entry of a description list; false if the time is unknown. */
const time = (term, instant) => Boolean(instant) && [term, relative(instant), make('small', {}, timeOfDay(instant))];
const queueLink = label => make('a', { href: href({ queue: label }) }, named(label));

/** Shows a body or a result in the elements whose ids begin with `id`. */
const showBytes = (id, item) => {
  const bytes = bytesOf(item);
  const buttons = forms(bytes, item.bytes).map(([name, text]) => {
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
  say($(`${id}-size`), sizeNote(bytes, item.bytes));
};

const showFailure = failure => {
  $('failure').hidden = !failure;
  if (!failure) return;
  say($('failure-reason'), visibleLines(failure.reason));
  describe($('failure-record'), [
    time('Failed', failure.at),
    Boolean(failure.worker || failure.identity) && ['Worker', ...holderName(failure)],
    ['Failed in', queueLink(failure.queue)]]);
};

const showSteps = ({ progress, checkpoints = [] }) => {
  patch($('item-progress'), progress ? progressNodes(progress) : []);
  $('steps-part').hidden = !checkpoints.length;
  patch($('steps').tBodies[0], checkpoints.map(({ name, value }) => keyed(name,
    make('tr', {}, make('th', { scope: 'row' }, named(name)), make('td', {}, make('code', {}, visibleLines(value)))))));
};

/** Shows the parts that only a repair changes. */
const showContent = item => {
  $('item-call').hidden = !item.task;
  $('item-task').replaceChildren(named(item.task ?? ''));
  say($('item-arguments'), item.task ? argumentsOf(item) : '');
  showBytes('body', item);
  const attributes = Object.entries(item.attributes);
  $('attributes-part').hidden = !attributes.length;
  $('attributes').tBodies[0].replaceChildren(...attributes.map(([name, value]) =>
    make('tr', {}, make('th', { scope: 'row' }, named(name)), make('td', {}, visibleLines(value)))));
};

const show = item => {
  const cancelled = item.state === 'cancelled';
  const leased = item.state === 'leased';
  describe($('item-record'), [
    ['State', make('span', { className: item.state === 'dead' ? 'bad' : '' }, item.state)],
    ['Queue', queueLink(item.queue)],
    Boolean(item.group) && ['Group', named(item.group)],
    Boolean(item.batch) && ['Batch', batchLink(item.batch)],
    ['Deliveries', whole(item.deliveries)],
    time('Pushed', item.pushedAt),
    time(cancelled ? 'Cancelled' : 'Done', item.doneAt),
    leased && ['Holder', ...holderName(item.holder)],
    time('Taken', item.holder?.since),
    time(leased ? 'Lease expires' : 'Due', item.dueAt),
    time('Expires', item.expiresAt)]);
  showSteps(item);
  showFailure(cancelled ? null : item.failure);
  $('result-part').hidden = !item.result;
  if (item.result && item.result.base64 !== shown.item?.result?.base64) showBytes('result', item.result);
  $('item-delete').hidden = cancelled || item.state === 'done';
  $('item-cancel').hidden = !canBeCancelled(item);
  $('item-edit').hidden = !canBeEdited(item);
  $('item-restart').hidden = !canStartOver(item);
  $('item-retry').hidden = !canBeRetried(item);
  say($('item-retry'), item.state === 'delayed' ? 'Run now' : 'Retry');
};

/** A job that ends while the user reads it stays on the page, dimmed. */
const showGone = isGone => {
  $('item').classList.toggle('gone', isGone);
  $('item-actions').hidden = isGone;
};

const itemPart = (queue, id) => ({
  title: 'the item',
  shownIn: ['item'],
  read: async signal => {
    const [item] = (await get('item-status', { queue, id }, signal)).items;
    return () => {
      showGone(false);
      $('item').hidden = false;
      if (shown.item?.base64 !== item.base64 || shown.item.bytes !== item.bytes) showContent(item);
      show(item);
      followInEditor(item);
      shown = { queue, item };
    };
  },
  drop: ifRefused(() => showGone(true)),
});

$('item-edit').addEventListener('click', () => openEditor(shown.queue, shown.item));
$('item-restart').addEventListener('click', () => retryFromStart(shown.queue, [shown.item]));
$('item-cancel').addEventListener('click', () => cancelItems(shown.queue, [shown.item]));
$('item-retry').addEventListener('click', () => retryItems(shown.queue, [shown.item]));
$('item-delete').addEventListener('click', () => deleteItems(shown.queue, [shown.item]));

export const itemView = {
  element: $('item-view'),

  open(place) {
    showDraft(place.queue, place.item);
    $('item-queue').replaceChildren(named(place.queue));
    $('item-queue').href = href({ ...place, item: null });
    $('item-title').replaceChildren(named(place.item));
    $('item').hidden = $('item-actions').hidden = true;
    say($('item-news'), '');
    shown = { queue: place.queue, item: null };
    return [itemPart(place.queue, place.item)];
  },
};
