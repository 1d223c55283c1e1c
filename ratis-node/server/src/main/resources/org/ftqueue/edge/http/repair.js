// @ts-check
// The form in which the body of a dead letter is edited. The tab keeps the text until the job is retried, or another one is edited.
import { canBeRetried, repairItem } from './actions.js';
import { currentPlace } from './address.js';
import { bytesOf, decoded, isJson } from './body.js';
import { Failure, get } from './requests.js';
import { keep, recall } from './stored.js';
import { $, say } from './text.js';

/** @typedef {import('./types.js').Item & { seen: string, bytes: number, steps: number }} WholeItem */

/**
 * A text field turns every line end into a line feed. So the field has `stands`, where the body has `meant`.
 * @typedef {{ stands: string, meant: string, note: string }} LineEnds
 * @typedef {{ queue: string, id: string, seen: string | null, lineEnds: LineEnds, wantsJson: boolean, text: string }} Draft
 */

/** Of any body. */
const MOST_BYTES = 1 << 20;

const field = /** @type {HTMLTextAreaElement} */ ($('repair-body'));
const fromStart = /** @type {HTMLInputElement} */ ($('repair-restart'));

/** @type {Draft | null} */
let draft = JSON.parse(recall('draft') ?? 'null');

/** The job as the page shows it. @type {WholeItem | null} */
let shown = null;

/** @type {(next: Draft | null) => void} */
const setDraft = next => {
  draft = next;
  keep('draft', next && JSON.stringify(next));
};

const close = () => {
  setDraft(null);
  $('repair').hidden = true;
};

/** @type {(text: string) => LineEnds} */
const lineEndsOf = text => {
  if (!text.includes('\r')) return { stands: '\n', meant: '\n', note: '' };
  if (!/[\r\n]/.test(text.replaceAll('\r\n', ''))) return { stands: '\n', meant: '\r\n', note: 'Each line ends with CRLF, also a new one.' };
  const used = new Set(text);
  let code = 0x240d;
  while (used.has(String.fromCodePoint(code))) code++;
  const stands = String.fromCodePoint(code);
  return { stands, meant: '\r', note: `${stands} stands for a carriage return.` };
};

/** @type {(lineEnds: LineEnds) => string} */
const typedBody = ({ stands, meant }) => field.value.replaceAll(stands, meant);

/** @type {(current: Draft) => void} */
const checkSize = ({ lineEnds }) =>
  field.setCustomValidity(new Blob([typedBody(lineEnds)]).size > MOST_BYTES ? 'A body has at most 1 MiB. Shorten the text.' : '');

/** @type {(item: WholeItem) => string | null} */
const textOf = item => decoded(bytesOf(item), bytesOf(item).length < item.bytes);

/** @type {(item: WholeItem) => boolean} */
export const canBeEdited = item => item.state !== 'delayed' && canBeRetried(item) && textOf(item) !== null;

/**
 * Shows the form if this job has a draft.
 * @type {(queue: string, id: string) => void}
 */
export const showDraft = (queue, id) => {
  $('repair').hidden = draft?.queue !== queue || draft.id !== id;
  if (!draft || $('repair').hidden) return;
  field.value = draft.text;
  fromStart.checked = false;
  say($('repair-ends'), draft.lineEnds.note);
  checkSize(draft);
};

/** @type {(item: WholeItem) => void} */
export const followInEditor = item => {
  shown = item;
  $('repair-steps').hidden = !item.steps;
};

/** @type {(queue: string, item: WholeItem) => Promise<void>} */
export const openEditor = async (queue, { id, seen }) => {
  try {
    const text = textOf((await get('item-status', { queue, id, bytes: MOST_BYTES }, new AbortController().signal)).items[0]);
    if (currentPlace().item !== id) return;
    if (text === null) throw new Failure(0, "The end of this body is no text. Use 'ftq queue retry' with --body-file.");
    const lineEnds = lineEndsOf(text);
    const wantsJson = isJson(text, false) || isJson(text, true) || /^\s*\{/.test(text);
    setDraft({ queue, id, seen, lineEnds, wantsJson, text: text.replaceAll(lineEnds.meant, lineEnds.stands) });
    say($('item-news'), '');
    showDraft(queue, id);
    field.focus();
  } catch (failure) {
    if (!(failure instanceof Failure)) throw failure;
    say($('item-news'), failure.message);
  }
};

field.addEventListener('input', () => {
  if (!draft) return;
  setDraft({ ...draft, text: field.value });
  checkSize(draft);
});

$('repair-close').addEventListener('click', () => {
  close();
  $('item-edit').focus();
});

$('repair').addEventListener('submit', event => {
  event.preventDefault();
  if (!draft) return;
  const body = typedBody(draft.lineEnds);
  if (draft.wantsJson && !isJson(body, false) && !confirm('The body is not valid JSON. Retry with it anyway?')) return;
  // A user who has been told of a change decides again, about the job as it is shown then.
  const told = { ...draft, seen: null };
  repairItem(draft.queue, { id: draft.id, seen: draft.seen ?? shown?.seen }, body, fromStart.checked,
    (/** @type {boolean} */ changed) => changed ? close() : setDraft(told));
});
