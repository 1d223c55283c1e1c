// Signing in and out. The page sends the node's token or an access key with its requests, and this tab keeps it until the user signs out
// or closes the tab. A token can come in the fragment of the address, which browsers send to nobody.
import { currentPlace, href } from './address.js';
import { forgetAll, keep, recall } from './stored.js';
import { $, say, visible } from './text.js';

/** A field drops the line ends of a pasted file, so only its length tells where a key ends. */
const SECRET = /ftqkey_[0-9a-f]{8}_[0-9a-f]{64}|ftqtoken_[0-9a-f]*/;

/** As a context file. */
const MOST_FILE_BYTES = 65536;

let text = recall('secret') ?? '';

/** Takes a token or a key, also from a whole address or invitation. */
const use = given => {
  // Other characters cannot be sent in a header field.
  text = given.match(SECRET)?.[0] ?? given.replace(/[^!-~]/g, '').slice(0, 200);
  keep('secret', text);
};

/** Moves a token out of the address, and leaves the rest of the place. */
export const takeSecretFromAddress = () => {
  const { token, ...place } = currentPlace();
  if (token === undefined) return;
  use(token);
  history.replaceState(null, '', location.pathname + location.search + href(place).replace(/^#$/, ''));
};

export const hasSecret = () => Boolean(text);

export const secretHeaders = () => text ? { Authorization: `Bearer ${text}` } : {};

/** Shows who is signed in: the name of a key's holder, an empty name for the token, or null for nobody. */
export const showCaller = name => {
  say($('caller'), name === null ? '' : name ? `Signed in as ${visible(name)}` : "Signed in with the node's token");
  say($('sign-in'), name === null ? 'Sign in' : 'Change');
  $('sign-out').hidden = !text;
};

/** Shows the form for a secret, with the reason why one is needed. */
export const askForSecret = reason => {
  say($('secret-news'), reason);
  $('secret-form').hidden = false;
};

export const hideSecretForm = () => { $('secret-form').hidden = true; };

export const onSecretEntered = entered => {
  const enter = given => {
    use(given);
    $('secret-form').reset();
    entered();
  };
  $('secret-form').addEventListener('submit', event => {
    event.preventDefault();
    enter($('secret').value);
  });
  $('secret-file').addEventListener('change', async () => {
    const content = await $('secret-file').files[0]?.slice(0, MOST_FILE_BYTES).text() ?? '';
    if (SECRET.test(content)) enter(content); else askForSecret("This file has no access key. Choose one that 'ftq invite' has written.");
  });
};

$('sign-in').addEventListener('click', () => {
  askForSecret('');
  $('secret').focus();
});
$('secret-close').addEventListener('click', hideSecretForm);
$('sign-out').addEventListener('click', () => {
  forgetAll();
  // Only a new page is sure to have nothing of what the secret has shown.
  location.reload();
});
