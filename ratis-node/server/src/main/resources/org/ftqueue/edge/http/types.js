// @ts-check
// The types of the node's answers, for the type checker. No browser loads this file.

/**
 * @typedef {Record<string, string | undefined>} Place the fragment of the address
 * @typedef {{ queues: Queue[] }} Figures console.json
 * @typedef {{ cause: string, text: string, healthy: boolean, stuck: boolean }} Diagnosis
 * @typedef {{ done: number, total: number | null, text: string }} Progress
 * @typedef {{ id: string, queue: string, state: string, progress: Progress | null, failure: { reason: string, at: string | null } | null }} Item
 *
 * @typedef {{
 *   task: string | null, perSecond: number, acknowledged: number, failed: number, runP50Millis: number | null, runP95Millis: number | null
 * }} Task
 *
 * @typedef {{
 *   id: number, label: string, paused: boolean, forDeadLetters: boolean,
 *   size: number, leased: number, delayed: number, dead: number, failed: number, waiting: number, oldestReadyMillis: number,
 *   recentAttempts?: number, orphaned?: number, diagnosis?: Diagnosis,
 *   pushesPerSecond: number | null, popsPerSecond: number | null, failureRatio?: number, drainMillis?: number | null, tasks?: Task[]
 * } & Partial<Record<`${'wait' | 'run'}P${50 | 95 | 99}Millis`, number | null>>} Queue
 *
 * @typedef {{ count: number, firstAt: string | null, lastAt: string | null }} Counted
 * @typedef {Counted & { causeId: string, task: string | null, cause: string, exampleId: string }} Cause the jobs of one cause in one page
 * @typedef {{ failures: { failures: Cause[] }, 'failed-items': { items: Item[] } }} FailurePages the answers, by their paths
 */

export {};
