// What a cluster below level 3 can do with items: show, move and delete the first item and the first dead letter of a queue.
import { forms, sizeNote } from './body.js';
import { ask, reportIn } from './requests.js';
import { $, counted, named, say, whole } from './text.js';

/** An answer is a line with digest, size and kind of the item, and after it the item or its beginning. */
const parsed = answer => {
  const end = answer.indexOf('\n');
  const [digest, size, kind] = answer.slice(0, end).split(' ');
  const text = answer.slice(end + 1);
  const bytes = kind === 'hex' ? Uint8Array.from(text.match(/../g), pair => parseInt(pair, 16)) : new TextEncoder().encode(text);
  return { digest, text: forms(bytes, Number(size))[0][1], note: sizeNote(bytes, Number(size)) };
};

/**
 * Connects the buttons of one section, and returns the function that clears it.
 *
 * @param name   with which the ids of its elements begin
 * @param queues returns the queue that it shows, and the queue to which items are moved
 */
const section = (name, queues) => {
  const element = suffix => $(`${name}-${suffix}`);
  let seen = null;

  /** The request in flight. The answer to any other is for a queue that is no longer shown. */
  let pending = null;

  const show = item => {
    seen = item;
    // A keyboard user stays in this section when a button disappears.
    if (!item && element('item').contains(document.activeElement)) element('look').focus();
    element('item').hidden = !item;
    say(element('text'), item ? item.text : '');
    say(element('size'), item ? item.note : '');
  };

  /** @param before what was done already, and is told with the answer */
  const run = async (method, path, values, done, before = '') => {
    if (pending) return;
    say(element('news'), `${before}Asking the node …`);
    const request = pending = ask(method, path, values);
    const [result] = await Promise.allSettled([request]);
    if (request !== pending) return;
    pending = null;
    if (result.status === 'fulfilled') {
      done(result.value);
    } else {
      reportIn(element('news'))(result.reason);
      element('news').prepend(before);
    }
  };

  const look = (before = '') => {
    show(null);
    run('GET', 'item', { queue: queues().queue }, answer => {
      show(parsed(answer));
      say(element('news'), `${before}This is the first one.`);
    }, before);
  };

  /** The node refuses if another item is the first by now. */
  const remove = (path, done) => run('POST', path, { ...queues(), item: seen.digest }, () => look(done));

  element('look').addEventListener('click', () => look());
  element('delete').addEventListener('click', () => {
    if (confirm('Delete this item permanently?')) remove('delete-item', 'Deleted. ');
  });
  element('move')?.addEventListener('click', () => remove('move-item', 'Moved back. '));
  element('move-all')?.addEventListener('click', () => {
    show(null);
    run('POST', 'move-items', queues(), count => say(element('news'), `Moved back: ${whole(Number(count))}.`));
  });
  return () => {
    pending = null;
    show(null);
    say(element('news'), '');
  };
};

let label = '';
let deadLetters = '';
const sections = [section('first', () => ({ queue: label })), section('dead', () => ({ queue: deadLetters, to: label }))];

export const openFirstItem = place => {
  label = place.queue;
  $('dead').hidden = true;
  sections.forEach(clear => clear());
};

/** The section of dead letters stays once it is shown, since it tells what became of the last one. */
export const updateFirstItem = queue => {
  if (!queue.deadLetters) return;
  deadLetters = queue.deadLetters;
  $('dead').hidden = false;
  $('dead-reason').replaceChildren('In ', named(deadLetters), ': rejected by a worker'
    + (queue.maxDeliveries ? `, or delivered ${counted(queue.maxDeliveries, 'time')} without success.` : '.'));
};
