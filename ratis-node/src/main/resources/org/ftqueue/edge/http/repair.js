// @ts-check
// The form in which the body of a dead letter is edited. Its text stays until the job is retried, or another item is shown.
import { canBeRetried, repairItem } from './actions.js';
import { bytesOf, decoded, isJson } from './body.js';
import { $, say } from './text.js';

/** @typedef {import('./types.js').Item & { seen?: string, length: number, steps: number }} WholeItem */

/** The most that the node shows, and accepts. */
const MOST_BYTES = 65536;
const ELSEWHERE = "Use 'ftq queue retry' with --edit or --body-file.";

const field = /** @type {HTMLTextAreaElement} */ ($('repair-body'));
const fromStart = /** @type {HTMLInputElement} */ ($('repair-restart'));

/** @type {{ queue: string, item: WholeItem, text: string } | null} */
let edited = null;

const close = () => {
  edited = null;
  $('repair').hidden = true;
};

/** @type {(item: WholeItem) => boolean} */
export const canBeEdited = item => Boolean(item.seen) && item.state !== 'delayed' && canBeRetried(item);

/** @type {(id: string) => void} */
export const closeEditorOfOthers = id => {
  if (edited?.item.id !== id) close();
};

/** @type {(queue: string, item: WholeItem) => void} */
export const openEditor = (queue, item) => {
  const text = item.length > MOST_BYTES ? null : decoded(bytesOf(item), false);
  // A text field would change each carriage return.
  if (text === null || text.includes('\r')) {
    say($('item-news'), `This page edits only text of up to 64 KiB without carriage returns. ${ELSEWHERE}`);
    return;
  }
  if (!edited) {
    edited = { queue, item, text };
    field.value = text;
    field.setCustomValidity('');
    fromStart.checked = false;
  }
  $('repair-steps').hidden = !item.steps;
  $('repair').hidden = false;
  field.focus();
};

field.addEventListener('input', () =>
  field.setCustomValidity(new Blob([field.value]).size > MOST_BYTES ? `This page sends at most 64 KiB. ${ELSEWHERE}` : ''));

$('repair-close').addEventListener('click', () => {
  close();
  $('item-edit').focus();
});

$('repair').addEventListener('submit', event => {
  event.preventDefault();
  if (!edited) return;
  if (isJson(edited.text, false) && !isJson(field.value, false) && !confirm('The body is no longer valid JSON. Retry with it anyway?')) return;
  repairItem(edited.queue, { id: edited.item.id, seen: edited.item.seen }, field.value, fromStart.checked, close);
});
