// The list of a queue's items: by state, in pages, with search and selection. It changes only when the user asks.
import { canBeCancelled, canBeRetried, cancelItems, canStartOver, deleteItems, retryAll, retryFromStart, retryItems } from './actions.js';
import { href } from './address.js';
import { argumentsOf, preview } from './body.js';
import { progressBar } from './progress.js';
import { CONFLICT, get, getItems, listItems, reportIn } from './requests.js';
import { $, counted, holderName, make, named, relative, say, timeOfDay, visibleLine, whole } from './text.js';

const PAGE_ITEMS = 50;
const ID = /^[1-9][0-9]{0,9}-[0-9]{1,18}(\.[0-9a-f]{1,8})?$/;
const STATES = [['all', 'All'], ['ready', 'Ready'], ['leased', 'Leased'], ['delayed', 'Delayed'], ['retrying', 'Retrying'],
  ['dead', 'Dead'], ['done', 'Done']];

/** A stack frame, as the Java and Python workers write it. */
const FRAME = /^at /;

/** What a Python task puts before the error of its last attempt. It would push the error out of a row. */
const LAST_ATTEMPT = /^the task has used its \d+ deliveries; caused by /;

/** The page before each page that this tab has reached, both by their addresses. A cursor only leads forward. */
const pageBefore = new Map();

/** The items on the page, by their checkboxes. */
const listed = new Map();
let place = {};

const tabs = STATES.map(([, title]) => make('a', {}, title));
$('states').append(...tabs);

/** The overview of a queue ends with the first page of all its items. Any other list comes first on its page. */
export const isOverview = ({ group, state, match, from }) => !(group || state || match || from);

const chosen = () => [...listed].filter(([box]) => box.checked).map(([, item]) => item);

/** Shows a button if it applies to a listed item, and enables it if it applies to a chosen one. */
const offer = (id, applies, title) => {
  const items = chosen().filter(applies);
  say($(id), title(items));
  $(id).hidden = ![...listed.values()].some(applies);
  $(id).disabled = !items.length;
};

const showChoice = () => {
  const items = chosen();
  const count = some => some.length ? ` ${whole(some.length)}` : '';
  say($('retry-all'), place.match ? 'Retry all that match' : place.group ? 'Retry all of this group' : 'Retry all');
  offer('retry-chosen', canBeRetried, some => ['delayed', 'retrying'].includes(place.state) ? `Run${count(some)} now` : `Retry${count(some)}`);
  offer('delete-chosen', () => place.state !== 'done', some => `Delete${count(some)}`);
  offer('restart-chosen', canStartOver, some => `Retry${count(some)} from the start`);
  offer('cancel-chosen', canBeCancelled, some => `Cancel${count(some)}`);
  $('items').classList.toggle('grouped', [...listed.values()].some(item => item.group));
  $('retry-all').hidden = place.state !== 'dead' || !listed.size;
  $('choose-all').checked = items.length > 0 && items.length === listed.size;
  $('choose-all').indeterminate = items.length > 0 && items.length < listed.size;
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
  const box = make('input', { type: 'checkbox' });
  box.setAttribute('aria-label', `Select ${item.id}`);
  listed.set(box, item);
  const notes = [
    item.state === 'leased' && make('div', { className: 'clamped' }, ...holderName(item.holder), `, taken ${relative(item.holder?.since)}`),
    item.state === 'delayed' && item.dueAt && make('div', { title: timeOfDay(item.dueAt) }, `due ${relative(item.dueAt)}`),
    item.doneAt && make('div', { title: timeOfDay(item.doneAt) }, `${item.state} ${relative(item.doneAt)}`),
    progressBar(item),
    item.result && make('code', { className: 'clamped result' }, preview(item.result)),
    ...(item.failure && !item.doneAt ? shortReason(item.failure.reason) : []),
  ];
  return make('tr', {},
    cell('choice', '', make('label', {}, box)),
    make('th', { scope: 'row' }, make('a', { href: href({ ...place, item: item.id }) }, item.id)),
    cell(item.state === 'dead' ? 'bad' : '', '', item.state),
    cell('name group', 'group ', ...item.group ? [groupName(item.group)] : []),
    timeCell('pushed ', item.pushedAt),
    cell(`number ${item.deliveries ? '' : 'zero'}`, 'deliveries ', whole(item.deliveries)),
    bodyCell(item),
    cell('text', '', ...notes.filter(Boolean)));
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

const load = async signal => {
  const { queue, group, match, from } = place;
  const state = place.state === 'all' ? undefined : place.state;
  const add = items => {
    $('items').tBodies[0].append(...items.filter(item => ![...listed.values()].some(({ id }) => id === item.id)).map(row));
    showChoice();
  };
  say($('items-news'), match ? 'Searching …' : 'Asking the node …');
  // An id is no text of its item, so the search would miss it.
  if (!from && ID.test(match?.trim())) {
    add((await getItems({ queue, group, state, id: match }, signal)).items);
    if (!listed.size) $('id-news').replaceChildren(...await statusNote(match, signal));
  }
  let next = await listItems({ queue, group, state, match, from }, PAGE_ITEMS, signal, add);
  if (next) {
    const after = await getItems({ queue, group, state, match, from: next, count: 1 }, signal);
    next = after.items.length || after.next ? next : null;
  }
  const nextAddress = next && href({ queue, group, state: place.state, match, from: next });
  if (next) pageBefore.set(nextAddress, href({ queue, group, state: place.state, match, from }));
  link('next-page', nextAddress);
  const kind = state === 'dead' ? 'dead letter' : `${state ?? ''} item`.trim();
  const order = state === 'done' ? 'the earliest first' : `in the order of arrival${state ? '' : ', dead letters last'}`;
  const extra = state === 'done' ? 'result' : 'holder';
  say($('items-news'), listed.size ? `${counted(listed.size, kind)}${next || from ? ' on this page' : ''}, ${order}.`
    : `No ${from ? 'further ' : ''}${kind}${match ? ` contains this text in its body, attributes, ${extra} or failure. Case matters` : 's'}.`);
};

/** On the overview, the list is too far down for a request for the token. */
const report = failure => {
  reportIn($('items-news'))(failure);
  if (isOverview(place)) reportIn($('overview-news'))(failure);
};

export const openItems = (newPlace, signal) => {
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
  link('to-overview', href({ queue }));
  $('to-overview').ariaCurrent = String(isOverview(place));
  $('search').value = match ?? '';
  $('keep-form').hidden = state !== 'done';
  $('items').classList.toggle('done', state === 'done');
  say($('notes-title'), state === 'done' ? 'Result' : 'Holder, due time, last failure');
  say($('id-news'), '');
  say($('overview-news'), '');
  listed.clear();
  $('items').tBodies[0].replaceChildren();
  showChoice();
  link('first-page', from && href({ queue, group, state, match }));
  link('previous-page', pageBefore.get(href({ queue, group, state, match, from })));
  link('next-page', null);
  load(signal).catch(report).finally(() => { if (!signal.aborted) part.style.minHeight = ''; });
};

$('search-form').addEventListener('submit', event => {
  event.preventDefault();
  const address = href({ queue: place.queue, group: place.group, state: place.state, match: $('search').value });
  if (address === location.hash) $('items-refresh').click(); else location.hash = address;
});
$('items').addEventListener('change', event => {
  if (event.target === $('choose-all')) listed.forEach((item, box) => { box.checked = event.target.checked; });
  showChoice();
});
$('retry-chosen').addEventListener('click', () => retryItems(place.queue, chosen().filter(canBeRetried)));
$('restart-chosen').addEventListener('click', () => retryFromStart(place.queue, chosen().filter(canStartOver)));
$('cancel-chosen').addEventListener('click', () => cancelItems(place.queue, chosen().filter(canBeCancelled)));
$('delete-chosen').addEventListener('click', () => deleteItems(place.queue, chosen()));
$('retry-all').addEventListener('click', () => retryAll(place));
