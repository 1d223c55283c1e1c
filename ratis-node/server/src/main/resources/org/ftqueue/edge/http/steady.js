// @ts-check
// Keeps the row or control under the pointer in its place while the page is redrawn.

/** After a touch, the next one is likely to come at the same place for so long. */
const TOUCH_MILLIS = 3000;

/** A click this soon after a button has changed its meaning was meant for the old one. */
const SURPRISE_MILLIS = 1000;

const root = document.documentElement;

/** @type {{ x: number, y: number, untilMillis: number } | null} */
let pointer = null;

/** @type {Element | null} */
let pointed = null;

/** @type {WeakMap<Element, number>} */
const changedMillis = new WeakMap();

/** Blank space above the page, in pixels. It replaces a notice that has gone, if the window cannot scroll up instead. */
let above = 0;

/** @type {(pixels: number) => void} */
const setAbove = pixels => {
  above = pixels;
  root.style.paddingTop = `${pixels}px`;
};

/** @type {(event: PointerEvent) => void} */
const follow = event => {
  pointer = { x: event.clientX, y: event.clientY, untilMillis: event.pointerType === 'mouse' ? Infinity : performance.now() + TOUCH_MILLIS };
};
addEventListener('pointermove', follow);
addEventListener('pointerdown', follow);
root.addEventListener('pointerleave', event => { if (event.pointerType === 'mouse') pointer = null; });

addEventListener('click', event => {
  const button = event.isTrusted && event.target instanceof Element ? event.target.closest('.change') : null;
  if (button && performance.now() - (changedMillis.get(button) ?? -Infinity) < SURPRISE_MILLIS) {
    event.preventDefault();
    event.stopPropagation();
  }
}, true);

const underPointer = () => pointer && performance.now() < pointer.untilMillis ? document.elementFromPoint(pointer.x, pointer.y) : null;

/** Returns the buttons that a click and the Enter key would press now. */
const aimedAt = () => [underPointer(), document.activeElement].flatMap(element => element?.closest('.change') ?? []);

/** @type {(anchor: Element, top: number) => void} */
const putBack = (anchor, top) => {
  const drift = () => anchor.getBoundingClientRect().top - top;
  if (Math.abs(drift()) < 1) return;
  setAbove(Math.max(0, above - Math.max(0, drift())));
  root.style.minHeight = `${scrollY + Math.max(0, drift()) + innerHeight}px`;
  scrollBy(0, drift());
  setAbove(above + Math.max(0, -drift()));
};

/** Returns the element that was under the pointer when the current redraw began; null outside of one. */
export const pointedElement = () => pointed;

/** Removes the blank space that has kept rows in place. */
export const releaseSpace = () => {
  setAbove(0);
  root.style.minHeight = '';
};

/** @type {(draw: () => void) => void} */
export const steadily = draw => {
  pointed = underPointer();
  const anchor = pointed?.closest('main :is(tr, button, label, input, a)');
  const row = anchor?.closest('tr') ?? anchor;
  const top = row?.getBoundingClientRect().top ?? 0;
  const before = new Map(aimedAt().map(button => [button, button.textContent]));
  draw();
  pointed = null;
  if (row?.getClientRects().length) putBack(row, top); else setAbove(0);
  for (const button of aimedAt().filter(each => before.get(each) !== each.textContent)) {
    changedMillis.set(button, performance.now());
    button.animate({ opacity: [0.3, 0.5] }, SURPRISE_MILLIS);
  }
};
