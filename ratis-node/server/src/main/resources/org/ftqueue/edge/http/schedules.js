// The view of schedules: when each is due next, and what came of its last due time.
import { setSchedulePaused } from './actions.js';
import { href } from './address.js';
import { bodyCell, cell, timeCell } from './items.js';
import { ifRefused } from './live.js';
import { keyed, patch } from './patch.js';
import { get } from './requests.js';
import { $, counted, duration, make, named, say, visible, visibleLine } from './text.js';

const result = ({ queue, lastItemId, lastFailure }) => lastItemId ? ['pushed ', make('a', { href: href({ queue, item: lastItemId }) }, lastItemId)]
  : lastFailure ? [make('span', { className: 'reason' }, visibleLine(lastFailure))] : [];

const options = ({ unique, untilDone, ttlMillis, group, attributes }) => [
  unique && (untilDone ? 'unique until done' : 'unique'), ttlMillis && `time to live ${duration(ttlMillis)}`, group && `group ${group}`,
  ...Object.entries(attributes).map(([name, value]) => `${name}=${value}`),
].filter(Boolean).map(text => make('div', { className: 'clamped zero' }, visible(text)));

const pauseButton = ({ name, paused }) => make('button', {
  type: 'button', className: 'change', onclick: () => setSchedulePaused(name, !paused),
}, paused ? 'Resume' : 'Pause');

const row = schedule => keyed(schedule.name, make('tr', {},
  make('th', { scope: 'row', className: 'name', title: schedule.name }, schedule.name),
  cell('name', '', make('code', { title: schedule.when }, schedule.when)),
  cell('name', 'to ', make('a', { href: href({ queue: schedule.queue }) }, named(schedule.queue))),
  schedule.paused ? cell('', '', make('span', { className: 'badge' }, 'paused')) : timeCell('next ', schedule.next),
  timeCell('last ', schedule.last),
  cell('text', '', ...result(schedule)),
  bodyCell(schedule, ...options(schedule)),
  cell('buttons', '', pauseButton(schedule))));

const show = all => {
  patch($('schedules').tBodies[0], all.map(row));
  $('schedules').hidden = !$('schedules').tBodies[0].rows.length;
  const failing = all.filter(schedule => schedule.lastFailure && !schedule.paused).length;
  say($('schedules-news'), !all.length ? "No schedule pushes to a queue that you may read. 'ftq schedule add' adds one."
    : `${counted(all.length, 'schedule')}.${failing ? ` The last push of ${failing} failed.` : ''}`);
};

const read = async signal => {
  const all = [];
  let from = null;
  do {
    const page = await get('schedules', { from }, signal);
    all.push(...page.schedules);
    from = page.next;
  } while (from);
  return () => show(all);
};

const clear = () => {
  $('schedules').tBodies[0].replaceChildren();
  $('schedules').hidden = true;
  say($('schedules-news'), '');
};

export const schedulesView = {
  element: $('schedules-view'),

  open() {
    clear();
    return [{ title: 'schedules', shownIn: ['schedules'], read, drop: ifRefused(clear) }];
  },
};
