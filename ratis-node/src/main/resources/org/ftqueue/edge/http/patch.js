// @ts-check
// Renews a part of the page in place, so that focus, selected text and a click that has begun survive an update.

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
    if (node.getAttribute(name) !== value) node.setAttribute(name, value);
  }
  node.onclick = fresh.onclick;
  patch(node, [...fresh.childNodes]);
  return node;
};

/**
 * Returns whether the user is moving among the children of an element, which should then keep their order.
 * @type {(element: Element) => boolean}
 */
export const isInUse = element => element.contains(document.activeElement) || matchMedia('(hover)').matches && element.matches(':hover');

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
 * @type {(parent: Element, children: Node[]) => void}
 */
export const patch = (parent, children) => {
  const old = [...parent.childNodes];
  const byKey = new Map(old.map(node => [keyOf(node), node]));
  const nodes = new Set(children.map((fresh, at) => {
    const node = keyOf(fresh) === undefined ? old[at] : byKey.get(keyOf(fresh));
    return node?.nodeName === fresh.nodeName ? patchNode(node, fresh) : fresh;
  }));
  for (const gone of old.filter(node => !nodes.has(node))) gone.remove();
  const still = keyOf(children[0]) !== undefined && isInUse(parent);
  [...nodes].forEach((node, at) => {
    if (still && node.parentNode !== parent) parent.append(node);
    if (!still && parent.childNodes[at] !== node) parent.insertBefore(node, parent.childNodes[at] ?? null);
  });
};
