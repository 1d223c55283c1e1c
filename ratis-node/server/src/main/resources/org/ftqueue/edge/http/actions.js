// The changes that a user can make, one at a time. Each sends the field `seen` of what the page has shown, and the node leaves alone
// what has changed since. The bar at the bottom of the window says how a change has ended.
import { CONFLICT, Failure, get, getItems, post } from './requests.js';
import { askForSecret } from './secret.js';
import { keep, recall } from './stored.js';
import { $, counted, say, visible, visibleLine, whole } from './text.js';

/** The most that the node lists at once. */
const MOST_ITEMS = 200;
const MOST_REASONS = 5;

/** Of the change that runs; null if none does. */
let running = null;

/** Dispatches 'changed' after each change that may have happened. */
export const changes = new EventTarget();

const tell = (text, button, className = '') => {
  keep('interrupted', running && button !== 'Close' ? text : null);
  say($('outcome-text'), text);
  say($('outcome-close'), button);
  $('outcome-close').hidden = !button;
  $('outcome').className = text ? `shown ${className}` : '';
};

export const closeOutcome = () => { if (!running) tell('', ''); };

$('outcome-close').addEventListener('click', () => running ? running.abort() : closeOutcome());

if (recall('interrupted')) {
  tell(`The reload has stopped a change at "${recall('interrupted')}". Repeat it for what is left.`, 'Close', 'failed');
}

/**
 * Runs a change, tells the sentence that it returns, and returns whether anything may have changed.
 *
 * @param doneSoFar returns a sentence about the steps that succeeded before a failure; empty if there were none
 */
const run = async (change, doneSoFar = () => '') => {
  if (running) return false;
  running = new AbortController();
  document.body.classList.add('busy');
  tell('Asking the node …', '');
  let mayHaveChanged = true;
  try {
    tell(await change(running.signal), 'Close');
  } catch (failure) {
    const stopped = failure.name === 'AbortError';
    mayHaveChanged = !failure.isRefusal || doneSoFar() !== '';
    const why = failure.message.replace(/^nothing was retried: /, '');
    const cause = stopped ? 'Stopped.' : mayHaveChanged ? failure.message : `Refused, and nothing was changed: ${why}`;
    tell(`${doneSoFar()} ${cause}`.trim(), 'Close', stopped ? '' : 'failed');
    if (failure.status === 401) {
      askForSecret(failure.message);
      $('secret').focus();
    }
    if (!stopped && !(failure instanceof Failure)) throw failure;
  } finally {
    running = null;
    document.body.classList.remove('busy');
    if (mayHaveChanged) changes.dispatchEvent(new Event('changed'));
    // A keyboard user goes on from here if the button has disappeared with its item, or is about to with its cause.
    if (document.activeElement.disabled || !document.activeElement.offsetParent || document.activeElement.closest('.causes')) {
      $('outcome-close').focus();
    }
  }
  return mayHaveChanged;
};

const countOf = (states, ...wanted) => states.filter(state => wanted.includes(state)).length;
const sentence = (count, text) => count ? `${text(counted(count, 'item'))} ` : '';
const leftAlone = states => sentence(countOf(states, null), items => `Left alone, because changed or gone meanwhile: ${items}.`);
const stillRunning = states => sentence(countOf(states, 'leased'),
  items => `May still be running, beside the next job of the same group or schedule: ${items}.`);

/** Returns the state that each item had; null for one that is no longer as it was shown. */
const changeItems = async (path, queue, items) => (await post(path, { queue }, items.map(item => item.seen).join())).states;

/** Seen through the dead-letter queue itself, a dead letter has one of the other states. */
export const canBeRetried = item => item.state === 'dead' || item.state === 'delayed'
  || item.state === 'ready' && Boolean(item.failure) && item.failure.queue !== item.queue;

export const canBeCancelled = item => ['ready', 'leased', 'delayed'].includes(item.state);

export const canStartOver = item => canBeRetried(item) && Boolean(item.steps || item.progress);

const subject = items => {
  const states = [...new Set(items.map(item => item.state))].join(' or ');
  return items.length === 1 ? `the ${states} item ${items[0].id}` : counted(items.length, `${states} item`);
};

export const retryItems = (queue, items, path = 'retry-items') => run(async () => {
  const states = await changeItems(path, queue, items);
  return sentence(countOf(states, 'dead'), count => `Retried ${count}.`)
    + sentence(countOf(states, 'delayed'), count => `Made ${count} ready.`)
    + sentence(countOf(states, 'ready'), count => `Unchanged, because no queue is known to return to: ${count}.`) + leftAlone(states);
});

export const retryFromStart = (queue, items) => {
  const question = `Retry ${subject(items)} from the start? The checkpoints are deleted, and finished steps run again. `
    + "The writes and pushes of 'once' are not repeated.";
  return !running && confirm(question) && retryItems(queue, items, 'retry-from-start');
};

/** Retries a dead letter with a new body, and tells `answered` whether the job was still as it was seen. */
export const repairItem = (queue, { id, seen }, body, fromStart, answered) => run(async () => {
  const { changed } = await post('repair-item', { queue, seen, fromStart: fromStart ? '1' : '0' }, body);
  answered(changed > 0);
  if (!changed) throw new Failure(CONFLICT, `item ${id} has run again or is gone. Your text is kept: check the job, and send it again.`);
  return `Retried item ${id} with the new body.`;
});

export const cancelItems = (queue, items) => {
  const question = `Cancel ${subject(items)}? A running handler stops at its next checkpoint. A cancelled job cannot be retried.`;
  return !running && confirm(question) && run(async () => {
    const states = await changeItems('cancel-items', queue, items);
    return sentence(countOf(states, 'ready', 'leased', 'delayed'), count => `Cancelled ${count}.`) + stillRunning(states) + leftAlone(states);
  });
};

export const deleteItems = (queue, items) => {
  const warning = items.some(item => item.state === 'leased') ? ' A worker that holds one loses its lease.' : '';
  return !running && confirm(`Delete ${subject(items)} permanently?${warning}`) && run(async () => {
    const states = await changeItems('delete-items', queue, items);
    return sentence(states.length - countOf(states, null), count => `Deleted ${count}.`) + stillRunning(states) + leftAlone(states);
  });
};

/**
 * Retries items in their order until their queue is full, and calls `retried` with the number of each step. A request is applied whole
 * or not at all, so one that is refused is sent again in halves.
 */
const retryWhatFits = async (queue, items, retried) => {
  let most = items.length;
  for (let sent = 0; sent < items.length;) {
    const step = items.slice(sent, sent + most);
    try {
      retried(countOf(await changeItems('retry-items', queue, step), 'dead', 'delayed'));
      sent += step.length;
    } catch (failure) {
      if (failure.status !== CONFLICT) throw failure;
      if (step.length === 1) {
        failure.message = `Item ${step[0].id} and those after it stay dead letters: ${failure.message}`;
        throw failure;
      }
      most = Math.floor(step.length / 2);
    }
  }
};

/** Retries the dead letters that a search for `match` lists. The listing leaves out those that fail again meanwhile, so this ends. */
export const retryAll = ({ queue, group, match }) => {
  const which = (group ? ` in group '${visible(group)}'` : '') + (match ? ` that match '${visible(match)}'` : '');
  if (running || !confirm(`Retry all dead letters of '${visible(queue)}'${which}?`)) return;
  let retried = 0;
  const total = () => `Retried ${counted(retried, 'item')}.`;
  run(async signal => {
    let from = null;
    do {
      const page = await getItems({ queue, group, state: 'dead', match, from, count: MOST_ITEMS }, signal);
      await retryWhatFits(queue, page.items, count => { retried += count; });
      tell(`Retrying: ${counted(retried, 'item')} so far …`, 'Stop');
      from = page.next;
    } while (from);
    return total();
  }, () => retried ? total() : '');
};

/** Yields the jobs that a scan has counted for a cause, page by page, with their most frequent reasons. */
async function* countedPages({ queue, causeId, sources }, signal) {
  for (const [source, { count, lastAt }] of Object.entries(sources)) {
    let left = count;
    let from = null;
    do {
      const page = await get('failed-ids', { queue, source, cause: causeId, lastAt, from }, signal);
      const jobs = page.ids.slice(0, left).map((id, at) => ({ id, seen: page.seen[at] }));
      left -= jobs.length;
      yield { jobs, reasons: page.reasons };
      from = page.next;
    } while (from && left);
  }
}

/** Returns lines about the reasons of the counted jobs; none if all have the same. */
const differingReasons = async (group, signal) => {
  const counts = new Map();
  let others = 0;
  tell('Reading the reasons …', 'Stop');
  for await (const { jobs, reasons } of countedPages(group, signal)) {
    others += jobs.length;
    reasons.forEach(({ text, count, hash }) => counts.set(hash, [text, (counts.get(hash)?.[1] ?? 0) + count]));
  }
  const top = [...counts.values()].sort(([, one], [, other]) => other - one).slice(0, MOST_REASONS);
  top.forEach(([, count]) => { others -= count; });
  return counts.size < 2 ? '' : `\n\nTheir reasons differ:${top.map(([text, count]) => `\n${whole(count)} with: ${visibleLine(text)}`).join('')}`
    + (others > 0 ? `\nand ${whole(others)} more` : '');
};

/**
 * Shows the count of a cause, and changes its jobs if the user confirms. `send` gets some jobs, and a function that counts changed ones.
 * `details` returns the end of the question.
 */
const changeCause = (group, verb, participle, send, noun = 'job', details = () => '') => {
  const task = group.task ? ` of task '${visible(group.task)}'` : '';
  const question = `${verb} ${counted(group.count, noun)}${task} in queue '${visible(group.queue)}'?\n\n${visibleLine(group.cause)}`;
  let changed = 0;
  const total = () => `${participle} ${counted(changed, 'job')}.`;
  const showProgress = () => tell(`${participle} ${whole(changed)} of ${counted(group.count, 'job')} …`, 'Stop');
  run(async signal => {
    if (!confirm(question + await details(group, signal))) return 'Nothing was changed.';
    showProgress();
    for await (const { jobs } of countedPages(group, signal)) {
      while (jobs.length) {
        signal.throwIfAborted();
        await send(jobs.splice(0, MOST_ITEMS), count => { changed += count; });
        showProgress();
      }
    }
    return total() + (changed < group.count ? ` Left alone, because they have run again or are gone: ${whole(group.count - changed)}.` : '');
  }, () => changed ? total() : '');
};

export const retryCause = group => changeCause(group, 'Retry', 'Retried', (jobs, changed) => retryWhatFits(group.queue, jobs, changed));

export const deleteCause = group => changeCause(group, 'Permanently delete', 'Deleted', async (jobs, changed) => {
  changed(jobs.length - countOf(await changeItems('delete-items', group.queue, jobs), null));
}, group.sources.retrying ? 'retrying job' : 'dead letter', differingReasons);

export const setPaused = (queue, paused) => run(async () => {
  await post(paused ? 'pause' : 'resume', { queue });
  return `${paused ? 'Paused' : 'Resumed'} the queue.`;
});

export const setGroupPaused = (queue, group, paused) => run(async () => {
  await post(paused ? 'pause-group' : 'resume-group', { queue, group });
  return `${paused ? 'Paused' : 'Resumed'} group '${visible(group)}'.`;
});

export const setSchedulePaused = (name, paused) => run(async () => {
  await post(paused ? 'pause-schedule' : 'resume-schedule', { name });
  return paused ? `Paused schedule '${name}'.` : `Resumed schedule '${name}'. It does not catch up.`;
});

/** Sends the steps of a purge or a move of one group, if the user confirms the question. */
const inSteps = (question, path, values, participle) => {
  if (running || !confirm(question)) return;
  let count = 0;
  const total = () => `${participle} ${counted(count, 'item')}`;
  run(async signal => {
    for (let step = { more: true }; step.more;) {
      signal.throwIfAborted();
      step = await post(path, { ...values, end: step.end });
      count += step.count;
      tell(`${total()} so far …`, 'Stop');
    }
    return `${total()}.`;
  }, () => count ? `${total()}.` : '');
};

export const purgeGroup = ({ label: queue, seen }, group) => inSteps(
  `Delete all ready, delayed and leased items of group '${visible(group)}' permanently? Its dead letters and newer items stay.`,
  'purge-group', { queue, seen, group }, 'Deleted');

export const moveGroup = ({ label: queue, seen }, group, to) => inSteps(
  `Move all ready items of group '${visible(group)}' to '${visible(to)}'? Its delayed, leased and newer items stay.`,
  'move-group', { queue, seen, group, to }, 'Moved');

/** Sends one command if the user confirms the question. */
const confirmed = (question, path, values, outcome) => {
  if (running || !confirm(question)) return;
  run(async () => {
    await post(path, values);
    return outcome;
  });
};

export const setKeepDone = ({ label: queue, seen }, time) => confirmed(
  `Set keep-done of '${visible(queue)}' to ${visible(time)}? Older done items and their results are deleted permanently.`,
  'keep-done', { queue, seen, time }, 'Changed how long done items are kept.');

/** Closing a blocked batch gives it the rights of the caller. */
export const closeBatch = ({ name, state, seen }) => state === 'blocked'
  ? confirmed(`Push the follow-up of '${visible(name)}' with your rights?`, 'close-batch', { batch: name, seen },
    'The next attempt uses your rights, if you may push to that queue.')
  : confirmed(`Close batch '${visible(name)}'? Its producer can add no more members.`, 'close-batch', { batch: name, seen }, 'Closed the batch.');

export const closeBatchAlways = ({ name, seen }) => confirmed(
  `Push the follow-up of '${visible(name)}' although not all members are done?`,
  'close-batch-always', { batch: name, seen }, 'Closed the batch.');

export const removeBatch = ({ name, state, seen }) => confirmed(
  `Remove batch '${visible(name)}'?${state === 'finished' ? '' : ' Its follow-up is never pushed. Its members stay in their queues.'}`,
  'remove-batch', { batch: name, seen }, 'Removed the batch.');
