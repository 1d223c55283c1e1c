// What the page shows is in the fragment of its address, so that links, the back button and a reload work. A place has some of:
// view, filter, queue, group, state, match, from, item, batch, show, task, cause.

export const currentPlace = () => Object.fromEntries(new URLSearchParams(location.hash.slice(1)));

/** Returns the fields that have a value, as the text of a query or fragment. */
export const encoded = fields => String(new URLSearchParams(Object.entries(fields).filter(([, value]) => value)));

export const href = place => `#${encoded(place)}`;
