// Turns the bytes of an item into text for a reader: indented JSON, plain text or a hex dump.
import { counted, visibleLine, visibleLines, whole } from './text.js';

/** A body of brackets would become gigabytes of blanks. JSON that needs more is shown as text. */
const MOST_BLANKS = 400000;

/** Active Job writes `arguments`, and Python tasks the other two. */
const ARGUMENT_FIELDS = ['args', 'arguments', 'kwargs'];

const TOKEN = /"(?:[^"\\]|\\.)*"?|[{[]\s*[}\]]|[{}[\],:]|[^\s{}[\],:"]+/gs;
const BEGINS_AS_JSON = /^\s*(\[\s*)*(\{\s*"|\[\s*["\d-])/;

/** Returns null for bytes that are not UTF-8 or contain a zero. The beginning of a body may end inside a character. */
export const decoded = (bytes, isCut) => {
  try {
    return bytes.includes(0) ? null : new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes, { stream: isCut });
  } catch (notText) {
    return null;
  }
};

export const isJson = (text, isCut) => {
  if (isCut) return BEGINS_AS_JSON.test(text);
  try {
    return /^\s*[{[]/.test(text) && Boolean(JSON.parse(text));
  } catch (notJson) {
    return false;
  }
};

/** Changes only the blanks between tokens. Parsing and printing would round numbers, and drop or reorder names. Null if too long. */
const indented = text => {
  let depth = 0;
  let blanks = 0;
  const newLine = () => {
    const width = 2 * Math.max(0, depth);
    blanks += width;
    return blanks > MOST_BLANKS ? '' : `\n${' '.repeat(width)}`;
  };
  const result = text.match(TOKEN).map(token => {
    if (token === '{' || token === '[') {
      depth++;
      return token + newLine();
    }
    if (token === '}' || token === ']') {
      depth--;
      return newLine() + token;
    }
    return token === ',' ? token + newLine() : token === ':' ? ': ' : /^[{[]/.test(token) ? token.replace(/\s/g, '') : token;
  }).join('');
  return blanks > MOST_BLANKS ? null : result;
};

const hex = bytes => Array.from(bytes, byte => byte.toString(16).padStart(2, '0')).join(' ');

const hexDump = (bytes, perLine) => Array.from({ length: Math.ceil(bytes.length / perLine) }, (_, line) => {
  const part = bytes.subarray(line * perLine, (line + 1) * perLine);
  const letters = String.fromCharCode(...part).replace(/[^ -~]/g, '.');
  return `${(line * perLine).toString(16).padStart(4, '0')}  ${hex(part).padEnd(3 * perLine)} ${letters}`;
}).join('\n');

export const bytesOf = item => Uint8Array.from(atob(item.base64), character => character.charCodeAt(0));

/** Returns the forms in which these bytes of a body of `length` bytes can be shown, the best first, as pairs of name and text. */
export const forms = (bytes, length) => {
  const isCut = bytes.length < length;
  const text = decoded(bytes, isCut);
  const json = text !== null && isJson(text, isCut) ? indented(text) : null;
  return [
    json !== null && ['JSON', visibleLines(json)],
    text !== null && ['Text', visibleLines(text)],
    ['Hex', hexDump(bytes, innerWidth < 720 ? 8 : 16)],
  ].filter(Boolean);
};

export const sizeNote = (bytes, length) =>
  counted(length, 'byte') + (bytes.length < length ? `, of which the first ${whole(bytes.length)} are shown` : '');

/** Returns the tokens inside the array or object with this name at the top of a JSON object, each with its depth there. */
const tokensIn = (tokens, name) => {
  const inside = [];
  let depth = 0;
  let isWanted = false;
  tokens.forEach((token, at) => {
    if (token === '}' || token === ']') depth--;
    if (depth === 1) isWanted = tokens[at - 2] === `"${name}"`;
    if (depth > 1 && isWanted) inside.push([token, depth - 2]);
    if (token === '{' || token === '[') depth++;
  });
  return inside;
};

const asCall = tokens => tokens.map(([token, depth], at) => {
  if (token === ':') return depth ? ': ' : '=';
  if (!depth && tokens[at + 1]?.[0] === ':') return token.replace(/^"([\p{L}\p{N}_]+)"$/u, '$1');
  return token === ',' ? ', ' : token;
}).join('');

/** Returns the arguments of a task as they are written in a call, such as `(7, lang="de")`. Other JSON with a name is shown as it is. */
export const argumentsOf = item => {
  const bytes = bytesOf(item);
  const isCut = bytes.length < item.bytes;
  const tokens = decoded(bytes, isCut)?.match(TOKEN) ?? [];
  if (!ARGUMENT_FIELDS.some(name => tokens.includes(`"${name}"`))) return preview(item);
  const parts = ARGUMENT_FIELDS.map(name => asCall(tokensIn(tokens, name)));
  return `(${visibleLine(parts.filter(Boolean).join(', '))}${isCut ? '…' : ')'}`;
};

/** Returns the beginning of an item's body as one line. */
export const preview = item => {
  const bytes = bytesOf(item);
  const isCut = bytes.length < item.bytes;
  const text = decoded(bytes, isCut);
  return (text === null ? hex(bytes) : visibleLine(text.replace(/\s+/g, blanks => blanks.includes('\n') ? ' ' : blanks))) + (isCut ? '…' : '');
};
