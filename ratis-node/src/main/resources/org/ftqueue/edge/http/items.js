'use strict';
// The part of the console that shows items, and moves or deletes them for those who may.
const items = (() => {
  /** The node gives up before that. */
  const PATIENCE_MILLIS = 30000;

  const $ = id => document.getElementById(id);
  const whole = new Intl.NumberFormat('en');

  /** Asks again for what was refused for want of a token or key, from where the reader was. */
  let again = () => {};

  const ask = async (method, path, values) => {
    const headers = { 'FTQueue-Console': 'yes', ...secret.headers() };
    const tooLong = new AbortController();
    const patience = setTimeout(() => tooLong.abort(), PATIENCE_MILLIS);
    try {
      const answer = await fetch(`${path}?${new URLSearchParams(values)}`, { method, headers, signal: tooLong.signal });
      return { status: answer.status, text: await answer.text() };
    } catch (failure) {
      return { status: 0, text: `The node does not answer.${method === 'GET' ? '' : ' It may have happened or not.'}` };
    } finally {
      clearTimeout(patience);
    }
  };

  /** An answer is a line with digest, size and kind of the item, and behind it the item or its beginning. */
  const read = (answer, visible) => {
    const end = answer.indexOf('\n');
    const [digest, size, kind] = answer.slice(0, end).split(' ');
    const text = answer.slice(end + 1);
    const shownBytes = kind === 'hex' ? text.length / 2 : new Blob([text]).size;
    return {
      digest,
      text: kind === 'hex' ? text.replace(/..(?=.)/g, '$& ')
        : text.replace(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, c => c === '\n' || c === '\t' ? c : visible(c)),
      note: `${whole.format(size)} ${size === '1' ? 'byte' : 'bytes'}${kind === 'hex' ? ' that are no text' : ''}`
        + (shownBytes < size ? ', of which this is the beginning' : ''),
    };
  };

  /**
   * Gives life to one part of the dialog: a button that looks at the first item of a queue, and others for that item.
   *
   * @param name   with which the ids of its elements begin
   * @param queues says which queue that is, and where its items are moved to
   * @return makes the part as it was, for another queue
   */
  const part = (name, queues, visible) => {
    const element = suffix => $(`${name}-${suffix}`);
    let seen = null;
    let busy = false;
    /** Answers to earlier questions are for a queue that is not shown any more. */
    let turn = 0;

    const say = text => { element('news').textContent = text; };
    const show = item => {
      seen = item;
      // Who moves by keyboard stays in this part when a button goes.
      if (!item && element('item').contains(document.activeElement)) element('look').focus();
      element('item').hidden = !item;
      element('text').textContent = item ? item.text : '';
      element('size').textContent = item ? item.note : '';
    };

    /** @param before what was done already, and is said with the answer */
    const run = async (method, path, values, done, before = '') => {
      if (busy) return;
      busy = true;
      const now = turn;
      say(`${before} Asking …`);
      const answer = await ask(method, path, values);
      if (now !== turn) return;
      busy = false;
      if (answer.status === 200) {
        done(answer.text);
        return;
      }
      say(`${before} ${answer.text}`);
      if (answer.status === 401) {
        secret.forget();
        const place = document.activeElement;
        again = () => {
          place.focus();
          run(method, path, values, done);
        };
        $('key-form').hidden = false;
        $('key').focus();
      }
    };

    const look = (before = '') => {
      show(null);
      run('GET', 'item', { queue: queues().queue }, answer => {
        show(read(answer, visible));
        say(`${before} This is the first one.`);
      }, before);
    };

    /** Of the item that is shown; the node refuses if another one is the first by now. */
    const settle = (path, done) => run('POST', path, { ...queues(), item: seen.digest }, () => look(done));

    element('look').addEventListener('click', () => look());
    element('delete').addEventListener('click', () => {
      if (confirm('Delete this item for good?')) settle('delete-item', 'Deleted.');
    });
    if (element('move')) {
      element('move').addEventListener('click', () => settle('move-item', 'Moved back.'));
      element('move-all').addEventListener('click', () => {
        show(null);
        run('POST', 'move-items', queues(), count => say(`Moved back: ${whole.format(count)}.`));
      });
    }
    return () => {
      turn++;
      busy = false;
      show(null);
      say('');
    };
  };

  secret.form('key', () => again());
  return { part };
})();
