// @ts-check
// The table of failures by cause, and its short form on the page of a queue.
import { deleteCause, retryCause } from './actions.js';
import { href } from './address.js';
import { listingsOf, pagesOf, refusalNote, Tally } from './failure-scan.js';
import { cell, link, timeCell } from './items.js';
import { ifRefused } from './live.js';
import { keyed, patch } from './patch.js';
import { get } from './requests.js';
import { $, counted, make, named, say, tableBody, visibleLine, whole } from './text.js';

/** @typedef {import('./failure-scan.js').Group} Group */
/** @typedef {import('./types.js').Queue} Queue */

/** Opening a queue must stay cheap, so its page leaves a longer scan to the view of failures. */
const BRIEF_PAGES = 6;
const BRIEF_ROWS = 5;

/** @type {(text: string, group: Group, action: (group: Group) => void) => HTMLElement} */
const button = (text, group, action) => make('button', {
  type: 'button', className: 'change', ariaLabel: `${text} ${counted(group.count, 'job')}: ${visibleLine(group.cause)}`,
  onclick: () => action(group),
}, text);

/**
 * A job that waits for a retry may still succeed, so it is never deleted together with the dead letters.
 * @type {(group: Group) => HTMLElement[]}
 */
const deleteButtons = group => {
  const { retrying, ...dead } = group.sources;
  const count = group.count - (retrying?.count ?? 0);
  return [
    ...count ? [button('Delete dead', { ...group, count, sources: dead }, deleteCause)] : [],
    ...retrying ? [button('Delete retrying', { ...group, count: retrying.count, sources: { retrying } }, deleteCause)] : []];
};

/** @type {(group: Group, isComplete?: boolean, withQueue?: boolean) => HTMLElement} */
const row = (group, isComplete, withQueue) => {
  const { queue, task, causeId, exampleId, count } = group;
  const retrying = group.sources.retrying?.count ?? 0;
  return keyed(group.key, make('tr', {},
    make('th', { scope: 'row', className: 'cause' },
      make('a', { className: 'reason', href: href({ view: 'failures', queue, show: 'jobs', cause: causeId }) }, visibleLine(group.cause) || 'no message'),
      make('div', { className: 'frame' },
        ...task ? [make('span', { className: 'task' }, named(task)), ' · '] : [],
        ...withQueue ? ['queue ', make('a', { href: href({ queue }) }, named(queue)), ' · '] : [],
        'example\u00a0', make('a', { href: href({ queue, item: exampleId }) }, exampleId))),
    cell(`number ${count > retrying ? '' : 'zero'}`, 'dead ', whole(count - retrying)),
    cell(`number ${retrying ? '' : 'zero'}`, 'retrying ', whole(retrying)),
    timeCell('first ', group.firstAt),
    timeCell('last ', group.lastAt),
    cell('buttons', '', ...isComplete ? [button('Retry', group, retryCause), ...deleteButtons(group)] : [])));
};

/**
 * Fills a table with groups of a tally. Only a complete count can be acted on.
 * @type {(id: string, groups: Group[], isComplete?: boolean, withQueue?: boolean) => void}
 */
export const showCauses = (id, groups, isComplete, withQueue) => {
  if (!tableBody(id)) $(id).append(/** @type {HTMLTemplateElement} */ ($('cause-columns')).content.cloneNode(true));
  patch(tableBody(id), groups.map(group => row(group, isComplete, withQueue)));
  $(id).hidden = !tableBody(id).rows.length;
};

/** @type {(id: string) => void} */
export const clearCauses = id => {
  tableBody(id)?.replaceChildren();
  $(id).hidden = true;
};

/**
 * Returns a sentence about a complete tally, of which a table shows so many rows.
 * @type {(tally: Tally, rows: number) => string}
 */
export const tallyNote = (tally, rows) => {
  const causes = tally.groups().length;
  return !causes ? 'No job is dead or waits for a retry.'
    : `${counted(tally.jobs, 'job')} with ${tally.ungrouped ? 'over ' : ''}${counted(causes, 'cause')}${causes > rows ? `; these are the largest ${rows}` : ''}.`
      + (tally.ungrouped ? ` In no group: ${counted(tally.ungrouped, 'job')}. 'ftq queue failures --match' narrows the scan.` : '');
};

/** @type {(queue: Queue, signal: AbortSignal) => Promise<() => void>} */
const scanBriefly = async (queue, signal) => {
  const tally = new Tally();
  /** @type {string[]} */
  const refusals = [];
  let pages = 0;
  let isComplete = true;
  for await (const [listing, page] of pagesOf(listingsOf(queue, true), 'failures', {}, refusals, signal)) {
    tally.add(listing, page.failures);
    isComplete = ++pages < BRIEF_PAGES || !page.next;
    if (!isComplete) break;
  }
  return () => {
    showCauses('brief', tally.groups().slice(0, BRIEF_ROWS), isComplete, false);
    $('brief-part').hidden = $('brief').hidden && !refusals.length && (isComplete || !queue.failed);
    say($('brief-news'), (!isComplete ? `Only the first ${counted(tally.jobs, 'failed job')} are counted here.`
      : tally.jobs ? tallyNote(tally, BRIEF_ROWS) : '') + refusalNote(refusals));
    say($('all-failures'), isComplete ? 'All failures' : 'Count all');
  };
};

const clearBrief = () => {
  $('brief-part').hidden = true;
  clearCauses('brief');
};

/**
 * Empties the largest causes of a queue, and returns their part of the page. `listed` gives the queue in console.json.
 * @type {(label: string, listed: () => Queue | undefined) => import('./live.js').Part}
 */
export const briefCausesPart = (label, listed) => {
  clearBrief();
  link('all-failures', href({ view: 'failures', queue: label }));
  return {
    title: 'failures',
    shownIn: ['brief'],
    read: async signal => {
      const queue = await get('queue', { queue: label }, signal);
      return scanBriefly({ ...queue, forDeadLetters: queue.forDeadLetters || listed()?.forDeadLetters }, signal);
    },
    drop: ifRefused(clearBrief),
  };
};
