// @ts-check
// The top of a queue's page: whether it keeps up, in a word and in six figures.
import { href } from './address.js';
import { failureRatio } from './queues.js';
import { $, counted, describe, duration, make, percent, rate, say, whole } from './text.js';

/** @typedef {import('./types.js').Queue} Queue */

/** Younger items are no backlog: a busy queue always has some. */
const BACKLOG_MILLIS = 10000;

/** As in the alert FtqueueJobsFail. A queue that empties because its jobs fail does not keep up. */
const FAILING_RATIO = 0.25;

/**
 * Returns the verdict, its class, and the text for the time until the backlog is gone.
 * @type {(queue: Queue) => [string, string, string]}
 */
const verdict = queue => {
  const drain = queue.drainMillis ? `gone in ${duration(queue.drainMillis)}` : '';
  if (queue.paused) return ['Paused', '', '–'];
  if (queue.forDeadLetters) return ['Dead letters', '', drain || '–'];
  if (!queue.size && !queue.leased && !queue.popsPerSecond && queue.recentAttempts === 0) return ['Idle', 'zero', 'none'];
  if (!queue.size) return ['Keeping up', 'good', 'none'];
  if (queue.oldestReadyMillis < BACKLOG_MILLIS) return [queue.popsPerSecond ? 'Keeping up' : '', 'good', drain || '–'];
  if (drain) return ['Catching up', '', drain];
  // A node before 0.6.0 does not estimate, and one that has just started has no rates.
  if (queue.drainMillis === undefined || queue.popsPerSecond === null) return ['', '', '–'];
  return ['Not keeping up', 'bad', 'not shrinking'];
};

/** @type {(...content: (Node | string)[]) => HTMLElement} */
const below = (...content) => make('small', {}, ...content);

/** @type {(title: string, p50?: number | null, p95?: number | null, p99?: number | null) => (Node | string)[]} */
const percentiles = (title, p50, p95, p99) => typeof p95 !== 'number'
  ? [title, make('span', { className: 'zero' }, '–'), below('no recent job')]
  : [title, duration(p95), below(`median ${duration(p50)}`), below(`p99 ${duration(p99)}`)];

/** @type {(queue: Queue) => void} */
export const showHeadline = queue => {
  const [word, className, drain] = verdict(queue);
  /** @type {(state: string, text: string, failures?: number) => HTMLElement} */
  const link = (state, text, failures) => make('a', { href: href({ queue: queue.label, state }), className: failures ? 'bad' : '' }, text);
  const ratio = failureRatio(queue);
  const fails = (ratio ?? 0) > FAILING_RATIO && !queue.paused && className !== 'bad';
  say($('verdict'), fails ? 'Many jobs fail' : word);
  $('verdict').className = `badge ${fails ? 'bad' : className}`;
  describe($('headline'), [
    ['Ready', link('ready', whole(queue.size)),
      below(queue.size ? `oldest ${duration(queue.oldestReadyMillis)}` : ''), below(`${whole(queue.delayed)} delayed`)],
    ['Backlog', make('span', { className: className === 'bad' ? 'bad words' : 'words' }, drain),
      below(`${rate(queue.pushesPerSecond)} pushes/s`), below(`${rate(queue.popsPerSecond)} pops/s`)],
    ['Leased', link('leased', whole(queue.leased)), below(counted(queue.waiting, 'idle consumer'))],
    percentiles('Wait time, p95', queue.waitP50Millis, queue.waitP95Millis, queue.waitP99Millis),
    percentiles('Run time, p95', queue.runP50Millis, queue.runP95Millis, queue.runP99Millis),
    ['Failing', ratio === null ? '–' : link('retrying', percent(ratio), ratio),
      below('of recent attempts'), below(link('dead', `${whole(queue.dead)} dead`, queue.dead))]]);
};
