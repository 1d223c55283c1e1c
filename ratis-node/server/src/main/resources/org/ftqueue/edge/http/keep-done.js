// The form above the done items of a queue, which says and sets how long they are kept.
import { setKeepDone } from './actions.js';
import { $, counted, duration, say } from './text.js';

let shown = null;

const sentence = queue => !queue.keepDoneMillis ? 'This queue keeps no done items, except those with a result, for a day.'
  : `This queue keeps done items for ${duration(queue.keepDoneMillis)}.`
    + (queue.doneEvicted ? ` Evicted early because space was short: ${counted(queue.doneEvicted, 'item')}.` : '');

export const showKeepDone = queue => {
  shown = queue;
  say($('keep-news'), sentence(queue));
};

$('keep-form').addEventListener('submit', event => {
  event.preventDefault();
  setKeepDone(shown, $('keep-time').value.trim());
});
