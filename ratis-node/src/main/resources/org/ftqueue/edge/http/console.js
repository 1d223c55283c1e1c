// Shows the view that the address names, and asks the node for its figures every two seconds. A view has an element,
// open(place, figures, signal), and perhaps update(figures). The signal is aborted when the view is left or opened again.
import { changes, closeOutcome } from './actions.js';
import { currentPlace, href } from './address.js';
import { batchesView } from './batches.js';
import { failuresView } from './failures.js';
import { itemView } from './item.js';
import { silentNodes } from './nodes.js';
import { queueView } from './queue.js';
import { queuesView } from './queues.js';
import { Failure, figuresAt } from './requests.js';
import { schedulesView } from './schedules.js';
import { askForSecret, hideSecretForm, onSecretEntered, takeSecretFromAddress } from './secret.js';
import { nearLimits } from './space.js';
import { $, make, say, visible, whole } from './text.js';
import { workersView } from './workers.js';

const EVERY_MILLIS = 2000;

/** The last answer of console.json; null before the first. */
let figures = null;
let view = null;
let reads = new AbortController();
let timer = 0;
let asking = false;

const NAMED_VIEWS = new Map([['failures', failuresView], ['workers', workersView], ['schedules', schedulesView], ['batches', batchesView]]);

const viewOf = place => NAMED_VIEWS.get(place.view) ?? (place.queue ? (place.item ? itemView : queueView) : queuesView);

const open = () => {
  if (!figures) return;
  const place = currentPlace();
  const before = view;
  reads.abort();
  reads = new AbortController();
  view = viewOf(place);
  hideSecretForm();
  if (before) before.element.hidden = true;
  view.element.hidden = false;
  const section = NAMED_VIEWS.get(place.view) === view ? place.view : 'queues';
  ['queues', ...NAMED_VIEWS.keys()].forEach(name => $(`to-${name}`).setAttribute('aria-current', String(name === section)));
  document.title = [place.item, place.queue, place.batch, section !== 'queues' && $(`to-${section}`).textContent, figures.cluster, 'FTQueue']
    .filter(Boolean).map(visible).join(' · ');
  view.open(place, figures, reads.signal);
  view.update?.(figures);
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
  const texts = found.map(problem => problem.text).join();
  if (texts === $('problems').dataset.texts) return;
  $('problems').dataset.texts = texts;
  $('problems').replaceChildren(...found.map(problem => make('p', { className: 'problem' }, problem.text,
    ...(problem.place ? [' ', make('a', { href: href(problem.place) }, 'Show them')] : []))));
};

const rejectedPushes = ({ failingSchedules, blockedBatches }) => [
  failingSchedules && { check: 'schedules', text: `Failing schedules: ${whole(failingSchedules)}.`, place: { view: 'schedules' } },
  blockedBatches && { check: 'batches', text: `Blocked batches: ${whole(blockedBatches)}.`, place: { view: 'batches', state: 'blocked' } },
].filter(Boolean);

/** A node that starts reports level 1 until it has applied its log, which needs a leader. */
const upgradeNotice = ({ leader, level, newestLevel, version }) => !leader || level >= newestLevel ? ''
  : `This cluster is at level ${level} of ${newestLevel}, so it refuses some lists and actions, and some figures stay at zero. `
    + `Once every node runs ${version}, run 'ftq cluster upgrade'.`;

const show = now => {
  const levelChanged = figures?.level !== now.level;
  figures = now;
  document.body.classList.remove('stale');
  say($('cluster'), visible(now.cluster));
  const leader = !now.leader ? 'no leader' : now.leader === now.node ? `${now.node} leads` : `${now.leader} leads, seen from ${now.node}`;
  say($('standing'), `${leader} · term\u00a0${now.term} · level\u00a0${now.level} · version\u00a0${now.version}`);
  say($('upgrade'), upgradeNotice(now));
  showProblems([...now.problems, ...nearLimits(now), ...silentNodes(now), ...rejectedPushes(now)]);
  if (levelChanged) open(); else view.update?.(now);
};

const showFailure = failure => {
  document.body.classList.add('stale');
  if (failure.status === 401) {
    if (!figures) say($('standing'), '');
    showProblems([{ check: 'token', text: failure.message }]);
    askForSecret($('problems'));
  } else {
    const text = figures ? `${figures.node} does not answer, and what you see is old. The other nodes have the same page.`
      : 'The node does not answer yet.';
    showProblems([{ check: 'answer', text }]);
  }
};

const ask = async () => {
  if (asking) return;
  asking = true;
  clearTimeout(timer);
  try {
    show(await figuresAt('console.json'));
  } catch (failure) {
    if (!(failure instanceof Failure)) throw failure;
    showFailure(failure);
  } finally {
    asking = false;
    if ($('live').checked && !document.hidden) timer = setTimeout(ask, EVERY_MILLIS);
  }
};

addEventListener('hashchange', () => {
  takeSecretFromAddress();
  closeOutcome();
  open();
  // The link may have gone with its list.
  if (document.activeElement === document.body) view?.element.querySelector('h2').focus({ preventScroll: true });
  ask();
});
changes.addEventListener('changed', open);
['items', 'failures', 'workers', 'schedules'].forEach(name => $(`${name}-refresh`).addEventListener('click', open));
$('live').addEventListener('change', () => $('live').checked ? ask() : clearTimeout(timer));
document.addEventListener('visibilitychange', () => { if (!document.hidden && $('live').checked) ask(); });
onSecretEntered(() => {
  closeOutcome();
  open();
  ask();
});
takeSecretFromAddress();
ask();
