// The largest groups of a fair queue, what holds each back, and what a user can do with one of them.
import { moveGroup, purgeGroup, setGroupPaused } from './actions.js';
import { currentPlace, href } from './address.js';
import { cell } from './items.js';
import { keyed, patch } from './patch.js';
import { Failure, get } from './requests.js';
import { $, counted, make, named, say, whole } from './text.js';

let asking = null;
let latest = null;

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

const show = ({ groups, more }, queue, wanted) => {
  const causes = groups.map(group => obstacle(group, groups, queue));
  patch($('groups').tBodies[0], groups.map((group, at) => keyed(JSON.stringify(group.group), row(group, causes[at], queue.label))));
  $('groups').hidden = !groups.length;
  say($('groups-news'), more ? `These are the ${groups.length} largest. The search finds any other by its name.`
    : groups.length ? '' : wanted ? 'This group has neither items nor overrides.' : 'No group has items or overrides.');
};

/** Asks for the groups, unless that is under way. The list of items asks for a secret, if one is missing. */
export const showGroups = async (queue, signal) => {
  $('groups-part').hidden = !queue?.fair;
  latest = queue?.fair ? [queue, signal] : null;
  if (!queue) {
    $('groups').hidden = true;
    $('group-search').value = '';
    say($('groups-news'), '');
  }
  if (!latest || asking === signal) return;
  asking = signal;
  try {
    const wanted = $('group-search').value;
    show(await get('groups', { queue: queue.label, group: wanted }, signal), queue, wanted);
  } catch (failure) {
    if (signal.aborted) return;
    if (!(failure instanceof Failure)) throw failure;
    $('groups').hidden = true;
    say($('groups-news'), failure.status === 401 ? 'The names of groups need the token or an access key.' : failure.message);
  } finally {
    if (asking === signal) asking = null;
  }
};

/** Shows which group the list of items is limited to, if any. */
export const openGroup = ({ queue, group, state }) => {
  $('one-group').hidden = !group;
  $('one-group-name').replaceChildren(named(group ?? ''));
  $('all-groups').href = href({ queue, state });
};

$('purge-group').addEventListener('click', () => purgeGroup(currentPlace().queue, currentPlace().group));
$('move-form').addEventListener('submit', event => {
  event.preventDefault();
  moveGroup(currentPlace().queue, currentPlace().group, $('move-target').value);
});
$('group-form').addEventListener('submit', event => {
  event.preventDefault();
  if (latest) showGroups(...latest);
});
