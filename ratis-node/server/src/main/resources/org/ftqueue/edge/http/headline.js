// @ts-check
// The top of a queue's page: its diagnosis in a word, and six figures.
import { href } from './address.js';
import { showCause } from './diagnosis.js';
import { failedJobs, failureRatio } from './queues.js';
import { $, counted, describe, duration, make, percent, rate, whole } from './text.js';

/** @typedef {import('./types.js').Queue} Queue */

/** @type {(...content: (Node | string)[]) => HTMLElement} */
const below = (...content) => make('small', {}, ...content);

/** @type {(title: string, p50?: number | null, p95?: number | null, p99?: number | null) => (Node | string)[]} */
const percentiles = (title, p50, p95, p99) => typeof p95 !== 'number'
  ? [title, make('span', { className: 'zero' }, '–'), below('no recent job')]
  : [title, duration(p95), below(`median ${duration(p50)}`), below(`p99 ${duration(p99)}`)];

/** @type {(queue: Queue) => void} */
export const showHeadline = queue => {
  const drain = queue.drainMillis ? `gone in ${duration(queue.drainMillis)}` : queue.size ? '–' : 'none';
  /** @type {(state: string, text: string, failures?: number) => HTMLElement} */
  const link = (state, text, failures) => make('a', { href: href({ queue: queue.label, state }), className: failures ? 'bad' : '' }, text);
  const ratio = failureRatio(queue);
  const failed = failedJobs(queue);
  showCause($('verdict'), queue.diagnosis);
  describe($('headline'), [
    ['Ready', link('ready', whole(queue.size)),
      below(queue.size ? `oldest ${duration(queue.oldestReadyMillis)}` : ''), below(`${whole(queue.delayed)} delayed`)],
    ['Backlog', make('span', { className: 'words' }, drain),
      below(`${rate(queue.pushesPerSecond)} pushes/s`), below(`${rate(queue.popsPerSecond)} pops/s`)],
    ['Leased', link('leased', whole(queue.leased)), below(counted(queue.waiting, 'idle consumer'))],
    percentiles('Wait time, p95', queue.waitP50Millis, queue.waitP95Millis, queue.waitP99Millis),
    percentiles('Run time, p95', queue.runP50Millis, queue.runP95Millis, queue.runP99Millis),
    ['Failed', ratio === null ? '–' : failed ? make('a', { href: href(failed), className: 'bad' }, percent(ratio)) : percent(ratio),
      below('of the attempts in the last 5 to 10 min'), below(link('dead', `${whole(queue.dead)} dead`, queue.dead))]]);
};
