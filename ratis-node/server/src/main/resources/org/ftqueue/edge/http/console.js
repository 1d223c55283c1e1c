// Shows the view that the address names, below what is wrong with the cluster. A view has an element, open(place, figures), which empties
// it and returns its parts for live.js, and perhaps show(figures) for each answer of console.json, and close().
import { changes, closeOutcome } from './actions.js';
import { currentPlace, href } from './address.js';
import { batchesView } from './batches.js';
import { failuresView } from './failures.js';
import { itemView } from './item.js';
import { refresh, watchParts } from './live.js';
import { silentNodes } from './nodes.js';
import { patch } from './patch.js';
import { queueView } from './queue.js';
import { queuesView } from './queues.js';
import { figuresAt, get } from './requests.js';
import { schedulesView } from './schedules.js';
import { hasSecret, hideSecretForm, onSecretEntered, showCaller, takeSecretFromAddress } from './secret.js';
import { nearLimits } from './space.js';
import { releaseSpace } from './steady.js';
import { $, make, say, visible, whole } from './text.js';
import { workersView } from './workers.js';

/** The last answer of console.json; null before the first. */
let figures = null;
let view = null;

const NAMED_VIEWS = new Map([['failures', failuresView], ['workers', workersView], ['schedules', schedulesView], ['batches', batchesView]]);

const viewOf = place => NAMED_VIEWS.get(place.view) ?? (place.queue ? (place.item ? itemView : queueView) : queuesView);

const open = () => {
  hideSecretForm();
  if (!hasSecret()) showCaller(null);
  const always = hasSecret() ? [clusterPart, callerPart] : [clusterPart];
  if (!figures) return watchParts(always);
  const place = currentPlace();
  const before = view;
  view = viewOf(place);
  releaseSpace();
  if (before !== view) before?.close?.();
  if (before) before.element.hidden = true;
  view.element.hidden = false;
  const section = NAMED_VIEWS.get(place.view) === view ? place.view : 'queues';
  ['queues', ...NAMED_VIEWS.keys()].forEach(name => $(`to-${name}`).setAttribute('aria-current', String(name === section)));
  document.title = [place.item, place.group, place.queue, place.batch, section !== 'queues' && $(`to-${section}`).textContent, figures.cluster, 'FTQueue']
    .filter(Boolean).map(visible).join(' · ');
  watchParts([...always, ...view.open(place, figures)]);
  view.show?.(figures);
  if (before && before !== view) {
    scrollTo(0, 0);
    view.element.querySelector('h2').focus({ preventScroll: true });
  }
};

/** Shows what is wrong. It is read aloud when something else is wrong than before, not when a number in it changes. */
const showProblems = found => {
  const kinds = found.map(problem => problem.check).join();
  const kindsBefore = $('problems').dataset.kinds || '';
  if (kinds !== kindsBefore) {
    say($('news'), found.length ? found[0].text : kindsBefore ? 'No problem is left.' : '');
    $('problems').dataset.kinds = kinds;
  }
  patch($('problems'), found.map(problem => make('p', { className: 'problem' }, problem.text,
    ...(problem.place ? [' ', make('a', { href: href(problem.place) }, 'Show them')] : []))));
};

const standstills = ({ stuckQueues, failingSchedules, blockedBatches }) => [
  stuckQueues && { check: 'stuck', text: `Stuck queues: ${whole(stuckQueues)}.`, place: { show: 'stuck' } },
  failingSchedules && { check: 'schedules', text: `Failing schedules: ${whole(failingSchedules)}.`, place: { view: 'schedules' } },
  blockedBatches && { check: 'batches', text: `Blocked batches: ${whole(blockedBatches)}.`, place: { view: 'batches', state: 'blocked' } },
].filter(Boolean);

const MOST_NAMED_DATABASES = 5;

const missingRelays = ({ missingRelays: all = [] }) => [
  ...all.slice(0, MOST_NAMED_DATABASES).map(({ database, finding, remedy }) => `Database ${visible(database)}: ${finding}; ${remedy}.`),
  ...(all.length > MOST_NAMED_DATABASES ? ["Further databases lack a relay; 'ftq outbox list' shows all."] : []),
].map(text => ({ check: 'relay', text }));

/** A node that starts reports level 1 until it has applied its log, which needs a leader. */
const upgradeNotice = ({ leader, level, newestLevel, version }) => !leader || level >= newestLevel ? ''
  : `This cluster is at level ${level} of ${newestLevel}, so it refuses some lists and actions, and some figures stay at zero. `
    + `Once every node runs ${version}, run 'ftq cluster upgrade'.`;

const show = now => {
  const isFirst = !figures;
  figures = now;
  say($('cluster'), visible(now.cluster));
  const leader = !now.leader ? 'no leader' : now.leader === now.node ? `${now.node} leads` : `${now.leader} leads, seen from ${now.node}`;
  say($('standing'), `${leader} · term\u00a0${now.term} · level\u00a0${now.level} · version\u00a0${now.version}`);
  say($('upgrade'), now.caller?.sees === 'node' ? `${now.node} is catching up and cannot check your key yet, so it shows no queues.` : upgradeNotice(now));
  showProblems([...now.problems, ...silentNodes(now), ...nearLimits(now), ...standstills(now), ...missingRelays(now)]);
  if (isFirst) open(); else view.show?.(now);
};

const clusterPart = {
  title: 'the cluster',
  shownIn: ['standing', 'problems', 'queues-view'],
  read: async () => {
    const now = await figuresAt('console.json');
    return () => show(now);
  },
};

const callerPart = {
  title: 'the sign-in',
  shownIn: [],
  read: async signal => {
    const { name } = await get('caller', {}, signal);
    return () => showCaller(name);
  },
  drop: ({ status }) => {
    if (status === 401) showCaller(null);
    return true;
  },
};

addEventListener('hashchange', () => {
  takeSecretFromAddress();
  closeOutcome();
  open();
  // The link may have gone with its list.
  if (document.activeElement === document.body) view?.element.querySelector('h2').focus({ preventScroll: true });
});
changes.addEventListener('changed', refresh);
onSecretEntered(() => {
  closeOutcome();
  open();
});
takeSecretFromAddress();
open();
