'use strict';
// Asks the node every two seconds, and shows what it says. Texts of users go into the page as text only.
(() => {
  const EVERY_MILLIS = 2000;
  const PATIENCE_MILLIS = 5000;

  const $ = id => document.getElementById(id);
  const whole = new Intl.NumberFormat('en');
  const tenths = new Intl.NumberFormat('en', { minimumFractionDigits: 1, maximumFractionDigits: 1 });

  /** What a reader cannot see stands there as in the tables of ftq: \n, \u202e. */
  const visible = text => text.replace(/[\\\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, c =>
    ({ '\n': '\\n', '\t': '\\t', '\r': '\\r', '\\': '\\\\' })[c]
      || c.split('').map(half => '\\u' + half.charCodeAt(0).toString(16).padStart(4, '0')).join(''));

  const time = millis => {
    const seconds = millis / 1000;
    if (seconds < 1) return `${Math.round(millis)} ms`;
    if (seconds < 10) return `${tenths.format(seconds)} s`;
    if (seconds < 120) return `${Math.floor(seconds)} s`;
    if (seconds < 7200) return `${Math.floor(seconds / 60)} min`;
    return seconds < 172800 ? `${Math.floor(seconds / 3600)} h` : `${whole.format(Math.floor(seconds / 86400))} days`;
  };
  const rate = value => value === null ? '–' : value === 0 ? '0' : value < 10 ? tenths.format(value) : whole.format(Math.round(value));
  const bytes = value => {
    const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];
    let unit = 0;
    while (value >= 1024 && unit < units.length - 1) { value /= 1024; unit++; }
    return `${unit ? tenths.format(value) : value} ${units[unit]}`;
  };

  /** Changes nothing that is right already: screen readers and selections stay where they are. */
  const say = (element, text) => { if (element.textContent !== text) element.textContent = text; };
  const make = (name, text = '', className = '') => {
    const element = document.createElement(name);
    element.textContent = text;
    element.className = className;
    return element;
  };
  const cell = (td, text, className) => { say(td, text); td.className = `number ${className}`; };

  /** Shows what is wrong. It is read aloud when something else is wrong than before, not when a number in it changes. */
  const problems = found => {
    const kinds = found.map(problem => problem.check).join();
    const kindsBefore = $('problems').dataset.kinds || '';
    if (kinds !== kindsBefore) {
      say($('news'), found.length ? found[0].text : kindsBefore ? 'No problem is left.' : '');
      $('problems').dataset.kinds = kinds;
    }
    $('problems').replaceChildren(...found.map(problem => make('p', problem.text, 'problem')));
  };

  // ---- nodes

  const nodeRow = (node, seen) => {
    const own = node.id === seen.node;
    const row = document.createElement('tr');
    const name = make('th');
    name.scope = 'row';
    if (node.http && !own) {
      const link = make('a', node.id);
      link.href = `${location.protocol}//${node.http}/`;
      name.append(link);
    } else {
      name.textContent = own ? `${node.id} (this one)` : node.id;
    }
    const role = node.id === seen.leader ? 'leader' : own ? seen.role : seen.role === 'leader' ? 'follower' : '–';
    const heard = own ? 'now' : node.lastHeardMillis < 0 ? '–' : `${time(node.lastHeardMillis)} ago`;
    row.append(name, make('td', node.silent ? `${role}, silent` : role, node.silent ? 'bad' : ''), make('td', heard, node.silent ? 'bad' : ''));
    return row;
  };

  const showNodes = seen => {
    const body = $('nodes').tBodies[0];
    // Somebody may be about to follow a link.
    if (!body.contains(document.activeElement)) {
      body.replaceChildren(...seen.nodes.map(node => nodeRow(node, seen)));
    }
    say($('nodes-note'), seen.role === 'leader' || !seen.leader ? ''
      : `${seen.node} hears its leader only. The console of ${seen.leader} knows of all nodes, and of most waiting consumers.`);
  };

  // ---- queues

  const rows = new Map();
  let chosen = null;

  const queueRow = id => {
    const row = document.createElement('tr');
    const name = make('th');
    name.scope = 'row';
    if (id === 'others') {
      row.append(name);
    } else {
      const button = make('button');
      button.type = 'button';
      button.addEventListener('click', () => choose(id));
      name.append(button);
      row.append(name);
    }
    for (let i = 0; i < 8; i++) row.append(make('td'));
    return row;
  };

  const fill = (row, label, queue) => {
    const name = row.cells[0].firstElementChild || row.cells[0];
    say(name, label);
    name.title = label;
    const numbers = [
      [whole.format(queue.size), queue.size],
      [queue.size ? time(queue.oldestReadyMillis) : '–', queue.size],
      [whole.format(queue.dead), queue.dead],
      [rate(queue.pushesPerSecond), queue.pushesPerSecond],
      [rate(queue.popsPerSecond), queue.popsPerSecond],
      [whole.format(queue.leased), queue.leased],
      [whole.format(queue.delayed), queue.delayed],
      [whole.format(queue.waiting), queue.waiting]];
    numbers.forEach(([text, value], i) => cell(row.cells[i + 1], text, !value ? 'zero' : i === 2 ? 'bad' : ''));
  };

  const showQueues = seen => {
    const body = $('queues').tBodies[0];
    const shown = seen.queues.map(queue => [queue.id, visible(queue.label), queue]);
    if (seen.others.count > 0) {
      shown.push(['others', `${whole.format(seen.others.count)} others`, { ...seen.others, pushesPerSecond: null, popsPerSecond: null }]);
    }
    const ids = new Set(shown.map(([id]) => id));
    for (const [id, row] of rows) {
      if (!ids.has(id)) { row.remove(); rows.delete(id); }
    }
    // Rows stay in place while somebody moves among them.
    const still = body.contains(document.activeElement) || $('queue').open;
    shown.forEach(([id, label, queue], at) => {
      const known = rows.get(id);
      const row = known || queueRow(id);
      rows.set(id, row);
      fill(row, label, queue);
      if (!known || !still && body.rows[at] !== row) body.insertBefore(row, body.rows[at] || null);
    });
    say($('totals'), `${whole.format(seen.queueCount)} ${seen.queueCount === 1 ? 'queue' : 'queues'}, ${whole.format(seen.items)} ${seen.items === 1 ? 'item' : 'items'}, `
      + `${rate(seen.pushesPerSecond)} in and ${rate(seen.popsPerSecond)} out a second`);
  };

  const showChosen = seen => {
    const queue = seen.queues.find(each => each.id === chosen);
    if (!queue) return;
    say($('queue-title'), visible(queue.label));
    const figures = {
      Ready: whole.format(queue.size), Oldest: queue.size ? time(queue.oldestReadyMillis) : '–', Dead: whole.format(queue.dead),
      'In/s': rate(queue.pushesPerSecond), 'Out/s': rate(queue.popsPerSecond), Leased: whole.format(queue.leased),
      Delayed: whole.format(queue.delayed), Waiting: whole.format(queue.waiting), Size: bytes(queue.bytes), Id: String(queue.id),
    };
    $('figures').replaceChildren(...Object.entries(figures).map(([name, value]) => {
      const pair = make('div');
      pair.append(make('dt', name), make('dd', value));
      return pair;
    }));
    say($('top-command'), queue.topCommand);
    $('dead').hidden = !queue.deadLetters && !$('dead').contains(document.activeElement);
    if (queue.deadLetters) {
      deadLetters.queue = queue.deadLetters;
      say($('dead-reason'), `In ${visible(queue.deadLetters)}: rejected by a worker`
        + (queue.maxDeliveries ? `, or given out ${whole.format(queue.maxDeliveries)} times without being done.` : '.'));
    }
    $('move').hidden = !queue.moveCommand;
    say($('move-command'), queue.moveCommand || '');
  };

  /** Where the dead letters of the chosen queue are, and where they go back to. */
  let deadLetters = { queue: '', to: '' };
  const parts = [
    items.part('first', () => ({ queue: deadLetters.to }), visible),
    items.part('dead', () => deadLetters, visible)];

  const choose = id => {
    chosen = id;
    const queue = last.queues.find(each => each.id === id);
    deadLetters = { queue: queue.deadLetters || '', to: queue.label };
    parts.forEach(clear => clear());
    showChosen(last);
    $('queue').showModal();
  };

  // ---- asking

  let last = null;
  let timer = 0;
  let paused = false;
  let asking = false;

  const show = seen => {
    last = seen;
    document.body.classList.remove('stale');
    document.title = `${seen.cluster} · FTQueue`;
    say($('cluster'), visible(seen.cluster));
    const leader = seen.leader ? (seen.leader === seen.node ? `${seen.node} leads` : `${seen.leader} leads, seen from ${seen.node}`) : 'no leader';
    say($('standing'), `${leader} · term ${seen.term} · level ${seen.level} · version ${seen.version}`
      + (seen.newestLevel > seen.level ? ` · can do level ${seen.newestLevel}` : ''));
    problems(seen.problems);
    showNodes(seen);
    showQueues(seen);
    if ($('queue').open) showChosen(seen);
  };

  const ask = async () => {
    if (asking) return;
    asking = true;
    clearTimeout(timer);
    const tooLong = new AbortController();
    const patience = setTimeout(() => tooLong.abort(), PATIENCE_MILLIS);
    try {
      const answer = await fetch('console.json', { headers: secret.headers(), signal: tooLong.signal });
      $('token-form').hidden = answer.status !== 401;
      if (answer.status === 401) {
        document.body.classList.add('stale');
        if (!last) say($('standing'), '');
        problems([{ check: 'token', text: await answer.text() }]);
        return;
      }
      if (!answer.ok) throw new Error(await answer.text());
      show(await answer.json());
    } catch (failure) {
      document.body.classList.add('stale');
      const text = last ? `${last.node} does not answer, and what you see is old. The other nodes have the same page.` : 'The node does not answer yet.';
      problems([{ check: 'answer', text }]);
    } finally {
      asking = false;
      clearTimeout(patience);
      if (!paused && !document.hidden) timer = setTimeout(ask, EVERY_MILLIS);
    }
  };

  $('pause').addEventListener('click', () => {
    paused = !paused;
    $('pause').setAttribute('aria-pressed', String(paused));
    if (paused) clearTimeout(timer); else ask();
  });
  document.addEventListener('visibilitychange', () => { if (!document.hidden && !paused) ask(); });
  secret.form('token', ask);
  ask();
})();
