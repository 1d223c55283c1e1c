// The view of batches: their progress and their follow-ups.
import { closeBatch, closeBatchAlways, removeBatch } from './actions.js';
import { currentPlace, href } from './address.js';
import { cell, link } from './items.js';
import { ifRefused } from './live.js';
import { keyed, patch } from './patch.js';
import { get } from './requests.js';
import { $, duration, make, named, say, visibleLine, whole } from './text.js';

const PAGE_BATCHES = 100;
const STATES = [['', 'All'], ['unfinished', 'Unfinished'], ['blocked', 'Blocked'], ['finished', 'Finished']];
const COUNTS = ['done', 'failed', 'pending'];

const tabs = STATES.map(([, title]) => make('a', {}, title));
$('batch-states').append(...tabs);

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

const bar = batch => {
  const ended = batch.done + batch.failed;
  const ariaValueNow = ended ? Math.floor(100 * ended / (ended + batch.pending)) : 0;
  return make('div', { className: 'bar', role: 'progressbar', ariaLabel: 'Members that are done or have failed', ariaValueNow },
    ...COUNTS.map(className => {
      const part = make('span', { className, hidden: !batch[className] });
      part.style.flexGrow = batch[className];
      return part;
    }));
};

const row = batch => keyed(batch.name, make('tr', {},
  make('th', { scope: 'row' }, batchLink(batch.name)),
  cell(batch.state === 'blocked' ? 'bad' : '', '', batch.state),
  cell('text', '', bar(batch), make('div', {}, COUNTS.map(count => `${whole(batch[count])} ${count}`).join(', '))),
  cell('text follow-up', 'follow-up ', make('div', {}, ...followUp(batch)),
    make('div', { className: 'zero' }, batch.leftMillis ? `${batch.always ? 'at the latest' : 'time limit'} in ${duration(batch.leftMillis)}` : '')),
  cell('buttons', '', ...buttons(batch))));

const summary = ({ batch, state, match, from }, count, more) => {
  if (batch) return '';
  if (count) return `${whole(count)} ${count === 1 ? 'batch' : 'batches'}${more || from ? ' on this page' : ''}, by name.`;
  return state || match || from ? 'No batch matches.' : "No batch has its follow-up in a queue that you may read. 'ftq batch open' opens one.";
};

const read = async (place, signal) => {
  const { batch, state, match } = place;
  const found = [];
  let { from } = place;
  do {
    const page = await get(batch ? 'batch' : 'batches', { batch, state, match, from }, signal);
    found.push(...page.batches);
    from = page.next;
  } while (from && found.length <= PAGE_BATCHES);
  const more = found.splice(PAGE_BATCHES).length > 0;
  return () => {
    patch($('batches').tBodies[0], found.map(row));
    $('batches').hidden = !$('batches').tBodies[0].rows.length;
    link('next-batches', more && href({ ...place, from: found.at(-1).name }));
    say($('batches-news'), summary(place, found.length, more));
  };
};

const clear = () => {
  $('batches').tBodies[0].replaceChildren();
  $('batches').hidden = true;
  link('next-batches', null);
  say($('batches-news'), '');
};

$('batch-form').addEventListener('submit', event => {
  event.preventDefault();
  location.hash = href({ view: 'batches', state: currentPlace().state, match: $('batch-search').value });
});

export const batchesView = {
  element: $('batches-view'),

  open(place) {
    STATES.forEach(([state], i) => {
      tabs[i].href = href({ view: 'batches', state, match: place.match });
      tabs[i].setAttribute('aria-current', String(!place.batch && state === (place.state ?? '')));
    });
    $('batch-search').value = place.match ?? '';
    clear();
    link('first-batches', place.from && href({ ...place, from: null }));
    return [{ title: 'batches', shownIn: ['batches'], read: signal => read(place, signal), drop: ifRefused(clear) }];
  },
};
