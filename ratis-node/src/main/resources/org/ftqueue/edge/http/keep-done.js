// The form above the done items of a queue, which says and sets how long they are kept.
import { setKeepDone } from './actions.js';
import { currentPlace } from './address.js';
import { $, counted, duration, say } from './text.js';

/** Shows the setting of a queue; nothing for null. */
export const showKeepDone = queue => say($('keep-news'), !queue ? '' : !queue.keepDoneMillis ? 'This queue keeps no done items, except those with a result, for a day.'
  : `This queue keeps done items for ${duration(queue.keepDoneMillis)}.`
    + (queue.doneEvicted ? ` Evicted early because space was short: ${counted(queue.doneEvicted, 'item')}.` : ''));

$('keep-form').addEventListener('submit', event => {
  event.preventDefault();
  setKeepDone(currentPlace().queue, $('keep-time').value.trim());
});
