// The node's token, or an access key, which the page sends with its requests. The token comes in the fragment of the address, which
// browsers send to nobody. It is removed from the address bar, and kept for this tab so that it survives a reload.
import { currentPlace, href } from './address.js';
import { $ } from './text.js';

const STORED = 'ftqueue-token';

/** Browsers that block cookies also refuse this storage. */
const storage = use => { try { return use(sessionStorage); } catch (refused) { return null; } };

let text = storage(kept => kept.getItem(STORED)) || '';

/** Takes a token, a whole address with one, or an access key. A key is never stored. */
const use = given => {
  const token = (given.match(/ftqtoken_[0-9a-f]*/) || [])[0];
  // Other characters cannot be sent in a header field.
  text = token || given.replace(/[^!-~]/g, '');
  storage(kept => token ? kept.setItem(STORED, token) : kept.removeItem(STORED));
};

/** Moves a token out of the address, and leaves the rest of the place. */
export const takeSecretFromAddress = () => {
  const { token, ...place } = currentPlace();
  if (token === undefined) return;
  use(token);
  history.replaceState(null, '', location.pathname + location.search + href(place).replace(/^#$/, ''));
};

export const secretHeaders = () => text ? { Authorization: `Bearer ${text}` } : {};

/** Shows the form for a secret after the element that says why it is needed. */
export const askForSecret = element => {
  // Moving the form would take the focus from a user who is typing.
  if (element.nextElementSibling !== $('secret-form')) element.after($('secret-form'));
  $('secret-form').hidden = false;
};

export const hideSecretForm = () => { $('secret-form').hidden = true; };

export const onSecretEntered = entered => $('secret-form').addEventListener('submit', event => {
  event.preventDefault();
  use($('secret').value);
  $('secret').value = '';
  entered();
});
