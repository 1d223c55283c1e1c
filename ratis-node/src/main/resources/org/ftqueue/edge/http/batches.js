// The view of batches: their progress, which it keeps current, and their follow-ups.
import { closeBatch, closeBatchAlways, removeBatch } from './actions.js';
import { href } from './address.js';
import { cell, link } from './items.js';
import { CONFLICT, get, reportIn } from './requests.js';
import { $, duration, make, named, say, visibleLine, whole } from './text.js';

const PAGE_BATCHES = 100;
const STATES = [['', 'All'], ['unfinished', 'Unfinished'], ['blocked', 'Blocked'], ['finished', 'Finished']];
const COUNTS = ['done', 'failed', 'pending'];

const tabs = STATES.map(([, title]) => make('a', {}, title));
$('batch-states').append(...tabs);

/** The rows by the names of their batches. A row stays while its batch does, so that focus and selection stay too. */
const rows = new Map();

/** The place that is shown, with its signal. A list that took n requests is renewed with every nth update. */
let shown = null;

export const batchLink = name => make('a', { href: href({ view: 'batches', batch: name }) }, named(name));

const followUp = ({ queue, followUp: item, parent, timedOut, failure, blockedByMembers }) => [
  ...(item ? ['pushed ', make('a', { href: href({ queue, item }) }, item), ' '] : []),
  'to ', make('a', { href: href({ queue }) }, named(queue)),
  ...(parent ? [', in batch ', batchLink(parent)] : []),
  timedOut && !blockedByMembers ? make('div', { className: 'reason' }, 'The batch ran out of time.') : '',
  failure ? make('div', { className: 'reason' }, visibleLine(failure)) : '',
  blockedByMembers ? make('div', { className: 'zero' }, 'It goes on when it is closed and all members are done. Retry any dead ones.') : ''];

const button = (text, onclick) => make('button', { type: 'button', className: 'change', onclick }, text);

const buttons = batch => [
  batch.state === 'open' ? button('Close', () => closeBatch(batch)) : '',
  batch.failure.endsWith('(ACCESS_DENIED)') ? button('Use my rights', () => closeBatch(batch)) : '',
  batch.blockedByMembers ? button('Push anyway', () => closeBatchAlways(batch)) : '',
  button('Remove', () => removeBatch(batch))];

/** Returns a row, and the function that fills it. */
const newRow = name => {
  const parts = COUNTS.map(className => make('span', { className }));
  const bar = make('div', { className: 'bar', role: 'progressbar', ariaLabel: 'Members that are done or have failed' }, ...parts);
  const [counts, then, left] = [make('div', {}), make('div', {}), make('div', { className: 'zero' })];
  const [state, actions] = [cell('', ''), cell('buttons', '')];
  const element = make('tr', {}, make('th', { scope: 'row' }, batchLink(name)), state,
    cell('text', '', bar, counts), cell('text follow-up', 'follow-up ', then, left), actions);
  let before = '';
  const fill = batch => {
    const ended = batch.done + batch.failed;
    const percent = ended ? Math.floor(100 * ended / (ended + batch.pending)) : 0;
    COUNTS.forEach((count, i) => {
      parts[i].style.flexGrow = batch[count];
      parts[i].hidden = !batch[count];
    });
    bar.ariaValueNow = percent;
    say(counts, COUNTS.map(count => `${whole(batch[count])} ${count}`).join(', '));
    say(left, batch.leftMillis ? `${batch.always ? 'at the latest' : 'time limit'} in ${duration(batch.leftMillis)}` : '');
    const now = JSON.stringify([batch.state, batch.queue, batch.parent, batch.followUp, batch.failure]);
    if (now === before) return;
    before = now;
    say(state, batch.state);
    state.className = batch.state === 'blocked' ? 'bad' : '';
    then.replaceChildren(...followUp(batch));
    actions.replaceChildren(...buttons(batch));
  };
  return { element, fill };
};

const showRows = batches => {
  const names = new Set(batches.map(batch => batch.name));
  for (const [name, row] of rows) {
    if (!names.has(name)) { row.element.remove(); rows.delete(name); }
  }
  const body = $('batches').tBodies[0];
  batches.forEach((batch, at) => {
    if (!rows.has(batch.name)) {
      rows.set(batch.name, newRow(batch.name));
      body.insertBefore(rows.get(batch.name).element, body.rows[at] ?? null);
    }
    rows.get(batch.name).fill(batch);
  });
  $('batches').hidden = !batches.length;
};

const summary = ({ batch, state, match, from }, count, more) => {
  if (batch) return '';
  if (count) return `${whole(count)} ${count === 1 ? 'batch' : 'batches'}${more || from ? ' on this page' : ''}, by name.`;
  return state || match || from ? 'No batch matches.' : "No batch has its follow-up in a queue that you may read. 'ftq batch open' opens one.";
};

/** Shows the batches of a place, and returns how many requests that took. */
const load = async ({ place, signal }) => {
  const { batch, state, match } = place;
  const found = [];
  let { from } = place;
  let requests = 0;
  do {
    const page = await get(batch ? 'batch' : 'batches', { batch, state, match, from }, signal);
    found.push(...page.batches);
    from = page.next;
    requests++;
  } while (from && found.length <= PAGE_BATCHES);
  const more = found.splice(PAGE_BATCHES).length > 0;
  showRows(found);
  link('next-batches', more && href({ ...place, from: found.at(-1).name }));
  say($('batches-news'), summary(place, found.length, more));
  return requests;
};

const renew = async list => {
  list.updatesLeft = Infinity;
  try {
    list.updatesLeft = await load(list);
  } catch (failure) {
    if (failure.status === CONFLICT) showRows([]);
    // Entering a secret opens the view again.
    if (failure.status !== 401) list.updatesLeft = 1;
    reportIn($('batches-news'))(failure);
  }
};

$('batch-form').addEventListener('submit', event => {
  event.preventDefault();
  location.hash = href({ view: 'batches', state: shown.place.state, match: $('batch-search').value });
});

export const batchesView = {
  element: $('batches-view'),

  open(place, figures, signal) {
    shown = { place, signal, updatesLeft: 1 };
    STATES.forEach(([state], i) => {
      tabs[i].href = href({ view: 'batches', state, match: place.match });
      tabs[i].setAttribute('aria-current', String(!place.batch && state === (place.state ?? '')));
    });
    $('batch-search').value = place.match ?? '';
    showRows([]);
    link('first-batches', place.from && href({ ...place, from: null }));
    link('next-batches', null);
    say($('batches-news'), 'Asking the node …');
  },

  update() {
    if (--shown.updatesLeft === 0) renew(shown);
  },
};
