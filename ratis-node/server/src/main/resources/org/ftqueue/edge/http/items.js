// The list of a queue's items: by state, in pages, with search and selection.
import { canBeCancelled, canBeRetried, cancelItems, canStartOver, deleteItems, retryAll, retryFromStart, retryItems } from './actions.js';
import { href } from './address.js';
import { argumentsOf, preview } from './body.js';
import { ifRefused, refresh } from './live.js';
import { keyed, patch } from './patch.js';
import { progressBar } from './progress.js';
import { CONFLICT, get, getItems, isItemId, listItems } from './requests.js';
import { $, counted, holderName, make, named, relative, say, timeOfDay, visibleLine, whole } from './text.js';

const PAGE_ITEMS = 50;
const STATES = [['all', 'All'], ['ready', 'Ready'], ['leased', 'Leased'], ['delayed', 'Delayed'], ['retrying', 'Retrying'],
  ['dead', 'Dead'], ['done', 'Done']];

/** Marks a cursor among the done items, with which the list of all items ends. */
const DONE = 'done/';

/** A stack frame, as the Java and Python workers write it. */
const FRAME = /^at /;

/** What a Python task puts before the error of its last attempt. It would push the error out of a row. */
const LAST_ATTEMPT = /^the task has used its \d+ deliveries; caused by /;

/** The page before each page that this tab has reached, both by their addresses. A cursor only leads forward. */
const pageBefore = new Map();

/** The item of each row, by its id. */
const listed = new Map();

/** The selected items by their ids, each as it was when the user selected it. */
const selected = new Map();
let place = {};

const tabs = STATES.map(([, title]) => make('a', {}, title));
$('states').append(...tabs);

/** The overview of a queue ends with the first page of all its items. Any other list comes first on its page. */
export const isOverview = ({ group, state, match, from }) => !(group || state || match || from);

const isDone = item => Boolean(item.doneAt) || ['done', 'cancelled'].includes(item.state);
const boxes = () => [...$('items').tBodies[0].querySelectorAll('input')];
const chosen = () => [...selected.values()];

/** Shows a button if it applies to a listed item, and enables it if it applies to a chosen one. */
const offer = (id, applies, title) => {
  const items = chosen().filter(applies);
  say($(id), title(items));
  $(id).hidden = ![...listed.values(), ...items].some(applies);
  $(id).disabled = !items.length;
};

const showChoice = () => {
  const items = chosen();
  boxes().forEach(box => { box.checked = selected.has(box.name); });
  const count = some => some.length ? ` ${whole(some.length)}` : '';
  say($('retry-all'), place.match ? 'Retry all that match' : place.group ? 'Retry all of this group' : 'Retry all');
  offer('retry-chosen', canBeRetried, some => ['delayed', 'retrying'].includes(place.state) ? `Run${count(some)} now` : `Retry${count(some)}`);
  offer('delete-chosen', item => !isDone(item), some => `Delete${count(some)}`);
  offer('restart-chosen', canStartOver, some => `Retry${count(some)} from the start`);
  offer('cancel-chosen', canBeCancelled, some => `Cancel${count(some)}`);
  $('items').classList.toggle('grouped', [...listed.values()].some(item => item.group));
  $('retry-all').hidden = place.state !== 'dead' || !listed.size;
  $('choose-all').checked = items.length > 0 && items.length === boxes().length;
  $('choose-all').indeterminate = items.length > 0 && items.length < boxes().length;
  $('items').hidden = !listed.size;
};

/** Returns a cell. A narrow window has no column titles, and shows the caption before the value instead. */
export const cell = (className, caption, ...content) => {
  const element = make('td', { className }, ...content);
  element.dataset.caption = caption;
  return element;
};

export const timeCell = (caption, instant) =>
  cell('time', caption, make('span', { title: instant ? timeOfDay(instant) : '' }, relative(instant)));

export const bodyCell = (item, ...below) => cell('text', '',
  item.task ? make('div', { className: 'task' }, named(item.task)) : '',
  make('code', { className: 'clamped' }, item.task ? argumentsOf(item) : preview(item)), ...below);

/**
 * The first line of a reason has the exit code or the exception. A worker puts the innermost frame next. In the output of a program, the
 * last line often has the message.
 */
export const shortReason = reason => {
  const lines = reason.replace(LAST_ATTEMPT, '').trim().split(/\n\s*/).map(line => line.trimEnd());
  const line = (className, text) => make('div', { className: `clamped ${className}` }, visibleLine(text));
  const frame = lines.slice(1).find(each => FRAME.test(each));
  if (frame && FRAME.test(lines.at(-1))) return [line('reason', lines.slice(0, lines.indexOf(frame, 1)).join(' ')), line('frame', frame)];
  return [line('reason', lines.length > 1 ? `${lines[0].slice(0, 40)} … ${lines.at(-1)}` : lines[0])];
};

const groupName = group => make('a', { href: href({ queue: place.queue, group, state: place.state }) }, named(group));

const row = item => {
  const box = make('input', { type: 'checkbox', name: item.id, ariaLabel: `Select ${item.id}` });
  const notes = [
    item.state === 'leased' && make('div', { className: 'clamped' }, ...holderName(item.holder), `, taken ${relative(item.holder?.since)}`),
    item.state === 'delayed' && item.dueAt && make('div', { title: timeOfDay(item.dueAt) }, `due ${relative(item.dueAt)}`),
    item.doneAt && make('div', { title: timeOfDay(item.doneAt) }, `${item.state} ${relative(item.doneAt)}`),
    progressBar(item),
    item.result && make('code', { className: 'clamped result' }, preview(item.result)),
    ...(item.failure && !item.doneAt ? shortReason(item.failure.reason) : []),
  ];
  return keyed(item.id, make('tr', {},
    cell('choice', '', ...isDone(item) ? [] : [make('label', {}, box)]),
    make('th', { scope: 'row' }, make('a', { href: href({ ...place, item: item.id }) }, item.id)),
    cell(item.state === 'dead' ? 'bad' : '', '', item.state),
    cell('name group', 'group ', ...item.group ? [groupName(item.group)] : []),
    timeCell('pushed ', item.pushedAt),
    cell(`number ${item.deliveries ? '' : 'zero'}`, 'deliveries ', whole(item.deliveries)),
    bodyCell(item),
    cell('text', '', ...notes.filter(Boolean))));
};

/** Sets the address of a link, or hides the link if there is none. */
export const link = (id, address) => {
  $(id).hidden = !address;
  $(id).href = address || '#';
};

/** Returns the nodes of a sentence about an item that the list lacks: its state, or why it has none. */
const statusNote = async (id, signal) => {
  try {
    const [item] = (await get('item-status', { queue: place.queue, id }, signal)).items;
    return ['Item ', make('a', { href: href({ ...place, item: item.id }) }, item.id), ` is ${item.state}.`];
  } catch (failure) {
    if (failure.status !== CONFLICT && failure.status !== 403) throw failure;
    return [failure.message];
  }
};

/** Returns so many items from a cursor on, and the cursor of the rest, or null. */
const readItems = async (from, wanted, signal) => {
  const { queue, group, match } = place;
  const state = place.state === 'all' ? undefined : place.state;
  const items = new Map();
  const add = found => found.forEach(item => items.set(item.id, item));
  let next = from?.startsWith(DONE) ? from : await listItems({ queue, group, state, match, from }, wanted, signal, add);
  if (!state) next ??= DONE;
  if (next?.startsWith(DONE) && items.size < wanted) {
    const rest = await listItems({ queue, group, state: 'done', match, from: next.slice(DONE.length) }, wanted - items.size, signal, add)
      // Below level 4, a cluster refuses this list.
      .catch(failure => { if (failure.status !== CONFLICT) throw failure; });
    next = rest && DONE + rest;
  }
  return { items: [...items.values()], next };
};

const showRows = items => {
  items.forEach(item => listed.set(item.id, item));
  patch($('items').tBodies[0], items.map(row));
  const ids = new Set([...$('items').tBodies[0].rows].map(each => each.dataset.key));
  [...listed.keys()].filter(id => !ids.has(id)).forEach(id => listed.delete(id));
  showChoice();
  $('items-part').style.minHeight = '';
};

const summary = (count, next) => {
  const { match, from } = place;
  const state = place.state === 'all' ? undefined : place.state;
  const kind = state === 'dead' ? 'dead letter' : `${state ?? ''} item`.trim();
  const order = state === 'done' ? 'the earliest first' : `in the order of arrival${state ? '' : ', dead letters and done items last'}`;
  const extra = state === 'done' ? 'result' : 'holder';
  return count ? `${counted(count, kind)}${next || from ? ' on this page' : ''}, ${order}.`
    : `No ${from ? 'further ' : ''}${kind}${match ? ` contains this text in its body, attributes, ${extra} or failure. Case matters` : 's'}.`;
};

const read = async signal => {
  const { queue, group, state, match, from } = place;
  const { items, next } = await readItems(from, PAGE_ITEMS, signal);
  const isLast = !next || !(await readItems(next, 1, signal)).items.length;
  const note = !from && isItemId(match) && !items.some(({ id }) => id === match.trim()) ? await statusNote(match.trim(), signal) : [];
  return () => {
    showRows(items);
    patch($('id-news'), [...make('span', {}, ...note).childNodes]);
    const nextAddress = !isLast && href({ queue, group, state, match, from: next });
    if (nextAddress) pageBefore.set(nextAddress, href({ queue, group, state, match, from }));
    link('next-page', nextAddress);
    say($('items-news'), summary(items.length, !isLast));
  };
};

const clear = () => {
  listed.clear();
  selected.clear();
  $('items').tBodies[0].replaceChildren();
  showChoice();
  say($('id-news'), '');
  say($('items-news'), '');
  link('next-page', null);
};

/** Empties the list, and returns its part of the page. */
export const openItems = newPlace => {
  const part = $('items-part');
  if (newPlace.from !== place.from && part.getBoundingClientRect().top < 0) part.scrollIntoView();
  // The window would jump if the page were shorter while the list is empty.
  part.style.minHeight = `${part.offsetHeight}px`;
  place = newPlace;
  const { queue, group, state, match, from } = place;
  STATES.forEach(([each], i) => {
    tabs[i].href = href({ queue, group, state: each, match });
    tabs[i].setAttribute('aria-current', String(!isOverview(place) && each === (state ?? 'all')));
  });
  link('to-causes', !group && ['dead', 'retrying'].includes(state) && href({ view: 'failures', queue }));
  link('to-overview', !group && href({ queue }));
  $('to-overview').ariaCurrent = String(isOverview(place));
  $('search').value = match ?? '';
  $('keep-form').hidden = state !== 'done' || Boolean(group);
  $('items').classList.toggle('done', state === 'done');
  say($('notes-title'), state === 'done' ? 'Result' : 'Holder, due time, last failure');
  clear();
  link('first-page', from && href({ queue, group, state, match }));
  link('previous-page', pageBefore.get(href({ queue, group, state, match, from })));
  return { title: 'items', shownIn: ['items'], read, drop: ifRefused(clear) };
};

$('search-form').addEventListener('submit', event => {
  event.preventDefault();
  const address = href({ queue: place.queue, group: place.group, state: place.state, match: $('search').value });
  if (address === location.hash) refresh(); else location.hash = address;
});
$('items').addEventListener('change', ({ target }) => {
  for (const { name } of target === $('choose-all') ? boxes() : [target]) {
    if (!target.checked) selected.delete(name); else if (!selected.has(name)) selected.set(name, listed.get(name));
  }
  showChoice();
});

const onChosen = (id, change, applies) => $(id).addEventListener('click', async () => {
  const items = chosen().filter(applies);
  if (!await change(place.queue, items)) return;
  items.forEach(item => selected.delete(item.id));
  showChoice();
});
onChosen('retry-chosen', retryItems, canBeRetried);
onChosen('restart-chosen', retryFromStart, canStartOver);
onChosen('cancel-chosen', cancelItems, canBeCancelled);
onChosen('delete-chosen', deleteItems, () => true);
$('retry-all').addEventListener('click', () => retryAll(place));
