// The largest groups of a fair queue, what holds each back, and the top of the page of one group.
import { moveGroup, purgeGroup, setGroupPaused } from './actions.js';
import { currentPlace, href } from './address.js';
import { cell } from './items.js';
import { keyed, patch } from './patch.js';
import { get, getItems } from './requests.js';
import { $, counted, describe, make, named, say, whole } from './text.js';

/** The most that the node lists at once. */
const MOST_DEAD = 200;

/** The queue and the group that the page of a group shows. */
let shown = null;

/** A limit of the group comes first: it stays when the other causes end. */
const obstacle = (group, groups, queue) => {
  if (group.heldBy === 'paused') return ['its pause', true];
  if (!group.ready) return ['', false];
  if (group.heldBy === 'maxLeased') return [`its limit of ${counted(group.maxLeased, 'leased item')}`, true];
  if (group.heldBy === 'rate') return [`its rate of ${group.rate}`, true];
  if (queue.paused) return ['the pause of the queue', true];
  if (queue.maxLeased && queue.leased >= queue.maxLeased) return [`the queue's limit of ${counted(queue.maxLeased, 'leased item')}`, true];
  if (groups.some(other => other.priority < group.priority && other.ready && !other.heldBy)) return ['a group with an earlier priority', true];
  return [queue.rate ? "waits for its turn, a worker or the queue's rate" : 'waits for its turn or a worker', false];
};

const pauseButton = (queue, { group, heldBy }) => make('button', {
  type: 'button', className: 'change', onclick: () => setGroupPaused(queue, group, heldBy !== 'paused'),
}, heldBy === 'paused' ? 'Resume' : 'Pause');

const row = (group, [cause, isHeld], queue) => make('tr', {},
  make('th', { scope: 'row', className: 'name' },
    group.group === null ? make('span', { className: 'note' }, 'without a group')
      : make('a', { href: href({ queue, group: group.group }) }, named(group.group))),
  ...['ready', 'leased', 'delayed', 'priority'].map(name => cell('number', `${name} `, whole(group[name]))),
  cell('text', isHeld ? 'held by ' : '', ...cause ? [make('span', { className: isHeld ? 'badge' : 'note' }, cause)] : []),
  cell('buttons', '', ...group.group !== null ? [pauseButton(queue, group)] : []));

const showLargest = ({ groups, more }, queue) => {
  patch($('groups').tBodies[0], groups.map(group => keyed(JSON.stringify(group.group), row(group, obstacle(group, groups, queue), queue.label))));
  $('groups').hidden = !$('groups').tBodies[0].rows.length;
  say($('groups-news'), more ? `These are the ${groups.length} largest. Find leads to any other by its name.`
    : groups.length ? '' : 'No group has items or overrides.');
  $('groups-part').hidden = false;
};

const showOne = (group, dead, queue) => {
  shown = { queue, group };
  const [cause, isHeld] = obstacle(group, [], queue);
  const link = (state, text, className = '') => make('a', { href: href({ queue: queue.label, group: group.group, state }), className }, text);
  say($('group-verdict'), group.heldBy === 'paused' ? 'paused' : isHeld ? `held by ${cause}` : '');
  say($('pause-group'), group.heldBy === 'paused' ? 'Resume group' : 'Pause group');
  describe($('group-figures'), [
    ['Ready', link('ready', whole(group.ready))],
    ['Leased', link('leased', whole(group.leased))],
    ['Delayed', link('delayed', whole(group.delayed))],
    ['Dead', dead ? link('dead', whole(dead.items.length) + (dead.next ? '+' : ''), dead.items.length ? 'bad' : '') : '–'],
    group.priority !== undefined && ['Priority', whole(group.priority)],
    Boolean(group.maxLeased) && ['Max leased', whole(group.maxLeased)],
    Boolean(group.rate) && ['Rate limit', group.rate]]);
  $('one-group').hidden = $('pause-group').hidden = false;
};

export const hideGroups = () => {
  $('groups-part').hidden = $('one-group').hidden = $('pause-group').hidden = true;
  $('groups').tBodies[0].replaceChildren();
  say($('group-verdict'), '');
};

/** Reads the largest groups of a fair queue, or the one with this name. Returns the function that shows them. */
export const readGroups = async (queue, name, signal) => {
  if (!queue.fair) return hideGroups;
  const page = await get('groups', { queue: queue.label, group: name }, signal);
  if (!name) return () => showLargest(page, queue);
  // The caller may lack the right to read the dead-letter queue.
  const dead = !queue.dead ? { items: [] } : await getItems({ queue: queue.label, group: name, state: 'dead', count: MOST_DEAD }, signal)
    .catch(failure => { if (failure.status !== 403) throw failure; });
  return () => showOne(page.groups[0] ?? { group: name, ready: 0, leased: 0, delayed: 0 }, dead, queue);
};

$('pause-group').addEventListener('click', () => setGroupPaused(shown.queue.label, shown.group.group, shown.group.heldBy !== 'paused'));
$('purge-group').addEventListener('click', () => purgeGroup(shown.queue, shown.group.group));
$('move-form').addEventListener('submit', event => {
  event.preventDefault();
  moveGroup(shown.queue, shown.group.group, $('move-target').value);
});
$('group-form').addEventListener('submit', event => {
  event.preventDefault();
  location.hash = href({ queue: currentPlace().queue, group: $('group-search').value });
  $('group-form').reset();
});
