// @ts-check
// Shows the node's diagnosis of a queue. The console decides nothing about it.
import { say } from './text.js';

/** @typedef {import('./types.js').Diagnosis} Diagnosis */

/** Writes the cause into a badge: 'noWorker' becomes 'no worker'. @type {(badge: HTMLElement, diagnosis?: Diagnosis) => void} */
export const showCause = (badge, diagnosis) => {
  const words = diagnosis?.cause.replace(/[A-Z]/g, capital => ` ${capital.toLowerCase()}`) ?? '';
  say(badge, diagnosis?.stuck ? `stuck: ${words}` : words);
  badge.className = `badge ${diagnosis?.healthy ? 'good' : diagnosis?.stuck ? 'bad' : ''}`;
};
