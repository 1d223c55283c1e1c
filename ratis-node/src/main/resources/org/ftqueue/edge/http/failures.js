// @ts-check
// The view of dead and retrying jobs, of all queues or of one: by cause, or job by job.
import { href } from './address.js';
import { showCauses, tallyNote } from './causes.js';
import { listingsOf, pagesOf, refusalNote, Tally } from './failure-scan.js';
import { bodyCell, cell, link, shortReason, timeCell } from './items.js';
import { get, listQueues, reportIn } from './requests.js';
import { $, counted, make, named, say, tableBody } from './text.js';

/** @typedef {import('./failure-scan.js').Listing} Listing */
/** @typedef {import('./types.js').Cause} Cause */
/** @typedef {import('./types.js').Figures} Figures */
/** @typedef {import('./types.js').Item} Item */
/** @typedef {import('./types.js').Place} Place */
/** @typedef {import('./types.js').Queue} Queue */

const MOST_CAUSES = 200;
const MOST_HOLDERS = 10;
const PAGE_JOBS = 50;
const DRAW_MILLIS = 500;

const bar = /** @type {HTMLProgressElement} */ ($('scan'));

/**
 * Names those of the queues that hold orphaned dead letters, which no listing of another queue has.
 * @type {(queues: Queue[]) => void}
 */
const showOrphaned = queues => {
  const holders = queues.flatMap(({ label, orphaned }) => orphaned ? [{ label, orphaned }] : []).sort((one, other) => other.orphaned - one.orphaned);
  $('orphaned').replaceChildren(
    ...holders.slice(0, MOST_HOLDERS).map(({ label, orphaned }) => make('p', {},
      'Not counted here: queue ', make('a', { href: href({ view: 'failures', queue: label }) }, named(label)),
      ` holds ${counted(orphaned, 'dead letter')} of queues that no longer use it. Open it to retry or delete them.`)),
    ...holders.length > MOST_HOLDERS ? [make('p', {}, `These are the largest ${MOST_HOLDERS} of ${counted(holders.length, 'such queue')}.`)] : []);
};

/** @type {(place: Place, figures: Figures, signal: AbortSignal) => Promise<Listing[]>} */
const listingsAt = async (place, figures, signal) => {
  if (!place.queue) {
    const { queues } = await listQueues('', (/** @type {Queue} */ queue) => queue.dead || queue.delayed || queue.orphaned, Infinity, signal);
    showOrphaned(queues);
    return queues.flatMap(queue => listingsOf(queue, false));
  }
  const queue = await get('queue', { queue: place.queue }, signal);
  queue.forDeadLetters ||= figures.queues.some(each => each.id === queue.id && each.forDeadLetters);
  if (queue.deadLettered) {
    showOrphaned((await listQueues('', (/** @type {Queue} */ other) => other.orphaned && other.id !== queue.id, Infinity, signal)).queues);
  }
  return listingsOf(queue, true);
};

/** @type {(failures: Cause[]) => number} */
const jobsIn = failures => failures.reduce((total, { count }) => total + count, 0);

/** @type {(place: Place, listings: Listing[], signal: AbortSignal) => Promise<void>} */
const showByCause = async (place, listings, signal) => {
  const tally = new Tally();
  /** @type {string[]} */
  const refusals = [];
  /** @type {(isComplete: boolean) => void} */
  const draw = isComplete => showCauses('causes', tally.groups().slice(0, MOST_CAUSES), isComplete, !place.queue);
  let drawnMillis = performance.now();
  let ended = 0;
  let scanned = 0;
  bar.max = listings.reduce((total, { most }) => total + most, 0) || 1;
  say($('failures-news'), 'Counting …');
  for await (const [listing, page] of pagesOf(listings, 'failures', {}, refusals, signal)) {
    tally.add(listing, page.failures.filter(({ task }) => !place.task || task === place.task));
    ended += page.next ? 0 : listing.most;
    scanned = page.next ? scanned + jobsIn(page.failures) : 0;
    bar.value = ended + scanned;
    say($('scan-text'), `${counted(tally.jobs, 'job')} so far`);
    $('scan-part').hidden = false;
    if (performance.now() - drawnMillis > DRAW_MILLIS) {
      draw(false);
      drawnMillis = performance.now();
    }
  }
  draw(true);
  const leavesOut = refusals.length > 0 || $('orphaned').hasChildNodes();
  say($('failures-news'), (tally.jobs || !leavesOut ? tallyNote(tally, MOST_CAUSES) : '') + refusalNote(refusals));
};

/** @type {(listing: Listing, job: Item) => HTMLElement} */
const jobRow = ({ queue, source }, job) => make('tr', {},
  make('th', { scope: 'row' }, make('a', { href: href({ queue, item: job.id }) }, job.id)),
  cell('name', '', make('a', { href: href({ queue }) }, named(queue))),
  source === 'retrying' ? cell('', '', 'retrying') : cell('bad', '', 'dead'),
  timeCell('failed ', job.failure?.at),
  bodyCell(job),
  cell('text', '', ...job.failure ? shortReason(job.failure.reason) : []));

/**
 * Resolves when the user wants more jobs; never if the view is left before.
 * @type {(signal: AbortSignal) => Promise<Event>}
 */
const moreIsWanted = signal => new Promise(resume => {
  $('more-jobs').hidden = false;
  $('more-jobs').addEventListener('click', resume, { once: true, signal });
});

/** @type {(place: Place, listings: Listing[], signal: AbortSignal) => Promise<void>} */
const showJobs = async (place, listings, signal) => {
  /** @type {string[]} */
  const refusals = [];
  const body = tableBody('failed-jobs');
  const jobs = () => `${counted(body.rows.length, 'job')}${place.cause ? ' of this cause' : ''}`;
  for await (const [listing, page] of pagesOf(listings, 'failed-items', { cause: place.cause }, refusals, signal)) {
    for (const job of page.items) {
      const beginsPage = body.rows.length > 0 && body.rows.length % PAGE_JOBS === 0;
      if (beginsPage) {
        say($('failures-news'), `The first ${jobs()}.${refusalNote(refusals)}`);
        await moreIsWanted(signal);
        $('more-jobs').hidden = true;
      }
      body.append(jobRow(listing, job));
      $('failed-jobs').hidden = false;
      if (beginsPage) body.lastElementChild?.querySelector('a')?.focus();
    }
    say($('failures-news'), 'Searching …');
  }
  say($('failures-news'), `${jobs()}.${refusalNote(refusals)}`);
};

export const failuresView = {
  element: $('failures-view'),

  /** @type {(place: Place, figures: Figures, signal: AbortSignal) => void} */
  open(place, figures, signal) {
    const { view, queue, task } = place;
    const listsJobs = place.show === 'jobs';
    $('failures-scope').replaceChildren(
      ...task && !listsJobs ? ['of ', named(task), ' '] : [], 'in ', queue ? make('a', { href: href({ queue }) }, named(queue)) : 'all queues');
    link('by-cause', href({ view, queue }));
    link('by-job', href({ view, queue, show: 'jobs' }));
    $('by-cause').ariaCurrent = String(!listsJobs);
    $('by-job').ariaCurrent = String(listsJobs);
    showCauses('causes', []);
    showOrphaned([]);
    tableBody('failed-jobs').replaceChildren();
    $('failed-jobs').hidden = $('more-jobs').hidden = $('scan-part').hidden = true;
    say($('failures-news'), 'Asking the node …');
    listingsAt(place, figures, signal)
      .then(listings => (listsJobs ? showJobs : showByCause)(place, listings, signal))
      .catch(reportIn($('failures-news')))
      .finally(() => { if (!signal.aborted) $('scan-part').hidden = true; });
  },
};
