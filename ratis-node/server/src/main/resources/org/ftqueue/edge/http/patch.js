// @ts-check
// Renews a part of the page in place, so that focus, selected text and a click that has begun survive an update.
import { pointedElement } from './steady.js';

/** @type {(node?: Node) => string | undefined} */
const keyOf = node => node instanceof HTMLElement ? node.dataset.key : undefined;

/** @type {(node: Node, fresh: Node) => Node} */
const patchNode = (node, fresh) => {
  if (!(node instanceof HTMLElement && fresh instanceof HTMLElement)) {
    if (node.nodeValue !== fresh.nodeValue) node.nodeValue = fresh.nodeValue;
    return node;
  }
  for (const name of node.getAttributeNames()) {
    if (!fresh.hasAttribute(name)) node.removeAttribute(name);
  }
  for (const { name, value } of fresh.attributes) {
    // The page's security policy forbids setting a style as an attribute.
    if (name === 'style') node.style.cssText = value;
    else if (node.getAttribute(name) !== value) node.setAttribute(name, value);
  }
  node.onclick = fresh.onclick;
  patch(node, [...fresh.childNodes]);
  return node;
};

/**
 * Returns the rows that must stay: those down to the pointer, and those with the focus, a ticked box or selected text.
 * @type {(rows: Node[]) => HTMLElement[]}
 */
const rowsInUse = rows => {
  const pointedAt = rows.findIndex(row => row.contains(pointedElement()));
  const selection = getSelection();
  return rows.flatMap((row, at) => row instanceof HTMLElement && keyOf(row) !== undefined && (at <= pointedAt
    || row.contains(document.activeElement) || row.querySelector('td :checked')
    || (selection?.isCollapsed === false && selection.containsNode(row, true))) ? row : []);
};

/** @type {(row: HTMLElement) => void} */
const markGone = row => {
  row.classList.add('gone');
  row.title = 'No longer in this list';
  for (const button of row.querySelectorAll('button')) button.disabled = true;
};

/**
 * Gives a row its identity for `patch`: a button in it never comes to mean another row.
 * @type {(key: string, row: HTMLElement) => HTMLElement}
 */
export const keyed = (key, row) => {
  row.dataset.key = key;
  return row;
};

/**
 * Makes the children of an element equal to new nodes. Either all of those are keyed or none, and their only handler is `onclick`.
 * While keyed rows are in use, they keep their order, and new ones come last. One in use that has gone stays, crossed out.
 * @type {(parent: Element, children: Node[]) => void}
 */
export const patch = (parent, children) => {
  const old = [...parent.childNodes];
  const byKey = new Map(old.map(node => [keyOf(node), node]));
  const nodes = new Set(children.map((fresh, at) => {
    const node = keyOf(fresh) === undefined ? old[at] : byKey.get(keyOf(fresh));
    return node?.nodeName === fresh.nodeName ? patchNode(node, fresh) : fresh;
  }));
  const inUse = rowsInUse(old);
  for (const gone of old.filter(node => !nodes.has(node))) {
    if (gone instanceof HTMLElement && inUse.includes(gone)) markGone(gone); else gone.remove();
  }
  const still = inUse.length > 0;
  [...nodes].forEach((node, at) => {
    if (still && node.parentNode !== parent) parent.append(node);
    if (!still && parent.childNodes[at] !== node) parent.insertBefore(node, parent.childNodes[at] ?? null);
  });
};
