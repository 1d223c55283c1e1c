// Formats figures, and puts the texts of users into the page. They go in as text only, never as markup.
import { patch } from './patch.js';

/** @type {(id: string) => HTMLElement} */
export const $ = id => document.getElementById(id);

/** @type {(id: string) => HTMLTableSectionElement} */
export const tableBody = id => $(id).tBodies[0];

const integers = new Intl.NumberFormat('en');
const tenths = new Intl.NumberFormat('en', { minimumFractionDigits: 1, maximumFractionDigits: 1 });

/** A joiner is part of the spelling after a Persian or Indic letter and inside an emoji. */
const JOINED = /[^\0-\u05ff\p{Cc}\p{Cf}\p{Z}\p{sc=Latn}\p{sc=Grek}\p{sc=Cyrl}\p{sc=Hani}\p{sc=Hira}\p{sc=Kana}\p{sc=Hang}][\u200c\u200d]/u;
const HIDDEN = new RegExp(`(${JOINED.source})|[\\\\\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}]`, 'gu');
const SHORT_CODES = new Map([['\n', '\\n'], ['\t', '\\t'], ['\r', '\\r'], ['\\', '\\\\']]);

const code = character => SHORT_CODES.get(character)
  ?? character.split('').map(half => `\\u${half.charCodeAt(0).toString(16).padStart(4, '0')}`).join('');
const escaped = (text, kept) => text.replace(HIDDEN, (found, joined) => joined || kept.includes(found) ? found : code(found));

/** Returns a name as the tables of ftq have it: one line, with codes such as \n and \u202e for what a reader cannot see. */
export const visible = text => escaped(text, '');

/** As visible, but keeps backslashes: for bodies and messages. */
export const visibleLine = text => escaped(text, '\\');

/** As visibleLine, but keeps line feeds and tabs. */
export const visibleLines = text => escaped(text, '\\\n\t');

export const whole = value => integers.format(value);
export const counted = (count, noun) => `${whole(count)} ${noun}${count === 1 ? '' : 's'}`;
export const rate = value => value === null ? '–' : value === 0 ? '0' : value < 0.05 ? '< 0.1' : value < 10 ? tenths.format(value) : whole(Math.round(value));
export const percent = ratio => ratio > 0 && ratio < 0.01 ? '< 1 %' : `${Math.round(100 * ratio)} %`;

/** Returns a duration in one unit. */
export const duration = millis => {
  const seconds = millis / 1000;
  if (seconds < 1) return `${Math.round(millis)} ms`;
  if (seconds < 10) return `${tenths.format(seconds)} s`;
  if (seconds < 120) return `${Math.floor(seconds)} s`;
  if (seconds < 7200) return `${Math.floor(seconds / 60)} min`;
  return seconds < 172800 ? `${Math.floor(seconds / 3600)} h` : `${whole(Math.floor(seconds / 86400))} days`;
};

export const bytes = value => {
  const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];
  const unit = Math.min(units.length - 1, Math.floor(Math.log2(Math.max(1, value)) / 10));
  return `${unit ? tenths.format(value / 1024 ** unit) : value} ${units[unit]}`;
};

/** Returns an ISO 8601 instant relative to the browser's clock; a dash for null. */
export const relative = instant => {
  if (!instant) return '–';
  const millis = Date.parse(instant) - Date.now();
  return Math.abs(millis) < 1000 ? 'now' : millis < 0 ? `${duration(-millis)} ago` : `in ${duration(millis)}`;
};

/** Returns an ISO 8601 instant in the browser's time zone, with its offset. */
export const timeOfDay = instant => {
  const time = new Date(instant);
  const offsetMillis = -time.getTimezoneOffset() * 60000;
  const local = new Date(time.getTime() + offsetMillis).toISOString();
  const offset = new Date(Math.abs(offsetMillis)).toISOString().slice(11, 16);
  return `${local.slice(0, 10)} ${local.slice(11, 19)} ${offsetMillis ? (offsetMillis < 0 ? '-' : '+') + offset : 'UTC'}`;
};

/** Changes nothing that is right already: screen readers and selections stay where they are. */
export const say = (element, text) => { if (element.textContent !== text) element.textContent = text; };

/** Returns a new element. A string among its children becomes text. */
export const make = (name, properties, ...children) => {
  const element = Object.assign(document.createElement(name), properties);
  element.append(...children);
  return element;
};

/** Returns a user's name for something, isolated so that right-to-left letters do not reorder the text around it. */
export const named = text => make('bdi', {}, visible(text));

/** Returns the nodes that name the holder of an item, which may be undefined. */
export const holderName = holder => {
  const [first, second] = [holder?.worker, holder?.identity].filter(Boolean);
  return !first ? ['a worker without a name'] : second ? [named(first), ' as ', named(second)] : [named(first)];
};

/** Fills a description list. Each entry is a term and the nodes of its value; false entries are left out. */
export const describe = (list, entries) => patch(list, entries.filter(Boolean)
  .map(([term, ...value]) => make('div', {}, make('dt', {}, term), make('dd', {}, ...value))));
