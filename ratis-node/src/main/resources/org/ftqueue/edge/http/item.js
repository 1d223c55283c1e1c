// The view of one item: its record, progress, steps, result, last failure, body and attributes. It follows a job until that has ended.
import { canBeCancelled, canBeRetried, cancelItems, canStartOver, deleteItems, retryFromStart, retryItems } from './actions.js';
import { href } from './address.js';
import { batchLink } from './batches.js';
import { argumentsOf, bytesOf, forms, sizeNote } from './body.js';
import { keyed, patch } from './patch.js';
import { progressNodes } from './progress.js';
import { canBeEdited, closeEditorOfOthers, openEditor } from './repair.js';
import { CONFLICT, get, reportIn } from './requests.js';
import { $, describe, holderName, make, named, relative, say, timeOfDay, visibleLines, whole } from './text.js';

/** The place that is shown, with its signal, its item once that is known, and whether the next update asks for it. */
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
  if (item.result) showBytes('result', item.result);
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

const load = async own => {
  const [item] = (await get('item-status', { queue: own.queue, id: own.id }, own.signal)).items;
  say($('item-news'), '');
  showGone(false);
  $('item').hidden = false;
  if (own.item?.base64 !== item.base64) showContent(item);
  show(item);
  own.item = item;
  own.isDue = canBeCancelled(item);
};

const renew = async own => {
  own.isDue = false;
  try {
    await load(own);
  } catch (failure) {
    if (failure.status === CONFLICT) showGone(true);
    // An outage or an election passes.
    own.isDue = failure.status === 0 || failure.status >= 500;
    reportIn($('item-news'))(failure);
  }
};

$('item-edit').addEventListener('click', () => openEditor(shown.queue, shown.item));
$('item-restart').addEventListener('click', () => retryFromStart(shown.queue, [shown.item]));
$('item-cancel').addEventListener('click', () => cancelItems(shown.queue, [shown.item]));
$('item-retry').addEventListener('click', () => retryItems(shown.queue, [shown.item]));
$('item-delete').addEventListener('click', () => deleteItems(shown.queue, [shown.item]));

export const itemView = {
  element: $('item-view'),

  open(place, figures, signal) {
    closeEditorOfOthers(place.item);
    $('item-queue').replaceChildren(named(place.queue));
    $('item-queue').href = href({ ...place, item: null });
    $('item-title').replaceChildren(named(place.item));
    $('item').hidden = $('item-actions').hidden = true;
    say($('item-news'), 'Asking the node …');
    shown = { queue: place.queue, id: place.item, signal, item: null, isDue: true };
  },

  update() {
    if (shown.isDue) renew(shown);
  },
};
