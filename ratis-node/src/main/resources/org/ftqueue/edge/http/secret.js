'use strict';
// The node's token, or an access key, which the page sends with its requests. The token comes in the fragment of the address, which
// browsers send to nobody. It is removed from the address bar, and kept for this tab so that it survives a reload.
const secret = (() => {
  const STORED = 'ftqueue-token';
  const $ = id => document.getElementById(id);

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

  const takeFromAddress = () => {
    if (!location.hash.startsWith('#token=')) return;
    use(location.hash);
    history.replaceState(null, '', location.pathname + location.search);
  };
  takeFromAddress();
  addEventListener('hashchange', takeFromAddress);

  return {
    headers: () => text ? { Authorization: `Bearer ${text}` } : {},
    forget: () => use(''),

    /** Makes the form NAME-form take a secret from its field NAME, and then calls entered. */
    form: (name, entered) => $(`${name}-form`).addEventListener('submit', event => {
      event.preventDefault();
      use($(name).value);
      $(name).value = '';
      $(`${name}-form`).hidden = true;
      entered();
    }),
  };
})();
