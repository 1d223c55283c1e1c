// @ts-check
// The view of dead and retrying jobs, of all queues or of one: by cause, or job by job.
import { href } from './address.js';
import { clearCauses, showCauses, tallyNote } from './causes.js';
import { listingsOf, pagesOf, refusalNote, Tally } from './failure-scan.js';
import { bodyCell, cell, link, shortReason, timeCell } from './items.js';
import { ifRefused, refresh } from './live.js';
import { keyed, patch } from './patch.js';
import { get, listQueues } from './requests.js';
import { $, counted, make, named, say, tableBody } from './text.js';

/** @typedef {import('./failure-scan.js').Listing} Listing */
/** @typedef {import('./live.js').Draw} Draw */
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

/** How many jobs the user wants to see. */
let wantedJobs = PAGE_JOBS;

/**
 * Names those of the queues that hold orphaned dead letters, which no listing of another queue has.
 * @type {(queues: Queue[]) => void}
 */
const showOrphaned = queues => {
  const holders = queues.flatMap(({ label, orphaned }) => orphaned ? [{ label, orphaned }] : []).sort((one, other) => other.orphaned - one.orphaned);
  patch($('orphaned'), [
    ...holders.slice(0, MOST_HOLDERS).map(({ label, orphaned }) => make('p', {},
      'Not counted here: queue ', make('a', { href: href({ view: 'failures', queue: label }) }, named(label)),
      ` holds ${counted(orphaned, 'dead letter')} of queues that no longer use it. Open it to retry or delete them.`)),
    ...holders.length > MOST_HOLDERS ? [make('p', {}, `These are the largest ${MOST_HOLDERS} of ${counted(holders.length, 'such queue')}.`)] : []]);
};

/**
 * Returns the listings of a place, and the queues that may hold orphaned dead letters.
 * @type {(place: Place, figures: Figures, signal: AbortSignal) => Promise<{ listings: Listing[], holders: Queue[] }>}
 */
const listingsAt = async (place, figures, signal) => {
  if (!place.queue) {
    const { queues } = await listQueues('', (/** @type {Queue} */ queue) => queue.dead || queue.delayed || queue.orphaned, Infinity, signal);
    return { listings: queues.flatMap(queue => listingsOf(queue, false)), holders: queues };
  }
  const queue = await get('queue', { queue: place.queue }, signal);
  queue.forDeadLetters ||= figures.queues.some(each => each.id === queue.id && each.forDeadLetters);
  const holders = !queue.deadLettered ? []
    : (await listQueues('', (/** @type {Queue} */ other) => other.orphaned && other.id !== queue.id, Infinity, signal)).queues;
  return { listings: listingsOf(queue, true), holders };
};

/** @type {(failures: Cause[]) => number} */
const jobsIn = failures => failures.reduce((total, { count }) => total + count, 0);

/** @type {(place: Place, listings: Listing[], signal: AbortSignal, preview: (draw: Draw) => void) => Promise<Draw>} */
const readByCause = async (place, listings, signal, preview) => {
  const tally = new Tally();
  /** @type {string[]} */
  const refusals = [];
  /** @type {(isComplete: boolean) => void} */
  const draw = isComplete => showCauses('causes', tally.groups().slice(0, MOST_CAUSES), isComplete, !place.queue);
  let drawnMillis = performance.now();
  let ended = 0;
  let scanned = 0;
  for await (const [listing, page] of pagesOf(listings, 'failures', {}, refusals, signal)) {
    tally.add(listing, page.failures.filter(({ task }) => !place.task || task === place.task));
    ended += page.next ? 0 : listing.most;
    scanned = page.next ? scanned + jobsIn(page.failures) : 0;
    if (performance.now() - drawnMillis > DRAW_MILLIS) {
      preview(() => {
        bar.max = listings.reduce((total, { most }) => total + most, 0) || 1;
        bar.value = ended + scanned;
        say($('scan-text'), `${counted(tally.jobs, 'job')} so far`);
        $('scan-part').hidden = false;
        draw(false);
      });
      drawnMillis = performance.now();
    }
  }
  return () => {
    $('scan-part').hidden = true;
    draw(true);
    const leavesOut = refusals.length > 0 || $('orphaned').hasChildNodes();
    say($('failures-news'), (tally.jobs || !leavesOut ? tallyNote(tally, MOST_CAUSES) : '') + refusalNote(refusals));
  };
};

/** @type {(listing: Listing, job: Item) => HTMLElement} */
const jobRow = ({ queue, source }, job) => keyed(job.id, make('tr', {},
  make('th', { scope: 'row' }, make('a', { href: href({ queue, item: job.id }) }, job.id)),
  cell('name', '', make('a', { href: href({ queue }) }, named(queue))),
  source === 'retrying' ? cell('', '', 'retrying') : cell('bad', '', 'dead'),
  timeCell('failed ', job.failure?.at),
  bodyCell(job),
  cell('text', '', ...job.failure ? shortReason(job.failure.reason) : [])));

/** @type {(place: Place, listings: Listing[], signal: AbortSignal) => Promise<Draw>} */
const readJobs = async (place, listings, signal) => {
  /** @type {string[]} */
  const refusals = [];
  /** @type {Map<string, HTMLElement>} */
  const rows = new Map();
  const wanted = wantedJobs;
  for await (const [listing, page] of pagesOf(listings, 'failed-items', { cause: place.cause }, refusals, signal)) {
    for (const job of page.items) rows.set(job.id, jobRow(listing, job));
    if (rows.size > wanted) break;
  }
  return () => {
    patch(tableBody('failed-jobs'), [...rows.values()].slice(0, wanted));
    $('failed-jobs').hidden = !tableBody('failed-jobs').rows.length;
    $('more-jobs').hidden = rows.size <= wanted;
    const jobs = `${counted(Math.min(rows.size, wanted), 'job')}${place.cause ? ' of this cause' : ''}`;
    say($('failures-news'), `${rows.size > wanted ? 'The first ' : ''}${jobs}.${refusalNote(refusals)}`);
  };
};

const clear = () => {
  clearCauses('causes');
  showOrphaned([]);
  tableBody('failed-jobs').replaceChildren();
  $('failed-jobs').hidden = $('more-jobs').hidden = $('scan-part').hidden = true;
  say($('failures-news'), '');
};

$('more-jobs').addEventListener('click', () => {
  wantedJobs += PAGE_JOBS;
  refresh();
});

export const failuresView = {
  element: $('failures-view'),

  /** @type {(place: Place, figures: Figures) => import('./live.js').Part[]} */
  open(place, figures) {
    const { view, queue, task } = place;
    const listsJobs = place.show === 'jobs';
    $('failures-scope').replaceChildren(
      ...task && !listsJobs ? ['of ', named(task), ' '] : [], 'in ', queue ? make('a', { href: href({ queue }) }, named(queue)) : 'all queues');
    link('by-cause', href({ view, queue }));
    link('by-job', href({ view, queue, show: 'jobs' }));
    $('by-cause').ariaCurrent = String(!listsJobs);
    $('by-job').ariaCurrent = String(listsJobs);
    wantedJobs = PAGE_JOBS;
    clear();
    return [{
      title: 'failures',
      shownIn: ['causes', 'failed-jobs'],
      read: async (signal, preview) => {
        const { listings, holders } = await listingsAt(place, figures, signal);
        const draw = await (listsJobs ? readJobs : readByCause)(place, listings, signal, preview);
        return () => {
          showOrphaned(holders);
          draw();
        };
      },
      drop: ifRefused(clear),
    }];
  },
};
