// The table of nodes.
import { $, duration, make, say } from './text.js';

const row = (node, figures) => {
  const own = node.id === figures.node;
  const name = node.http && !own ? make('a', { href: `${location.protocol}//${node.http}/` }, node.id)
    : own ? `${node.id} (this one)` : node.id;
  const role = node.id === figures.leader ? 'leader' : own ? figures.role : figures.role === 'leader' ? 'follower' : '–';
  const heard = own ? 'now' : node.lastHeardMillis < 0 ? '–' : `${duration(node.lastHeardMillis)} ago`;
  const className = node.silent ? 'bad' : '';
  return make('tr', {}, make('th', { scope: 'row' }, name),
    make('td', { className }, node.silent ? `${role}, silent` : role), make('td', { className }, heard));
};

export const showNodes = figures => {
  const body = $('nodes').tBodies[0];
  // The user may be about to follow a link.
  if (!body.contains(document.activeElement)) body.replaceChildren(...figures.nodes.map(node => row(node, figures)));
  say($('nodes-note'), figures.role === 'leader' || !figures.leader ? ''
    : `${figures.node} hears only from its leader. The console of ${figures.leader} knows of all nodes, and of most waiting consumers.`);
};

/** Returns a problem for each node that the leader does not hear. The table may be far down the page. */
export const silentNodes = figures => figures.nodes
  .filter(node => node.silent && figures.role === 'leader')
  .map(node => ({ check: `silent ${node.id}`, text: `The leader has not heard from ${node.id} for ${duration(node.lastHeardMillis)}.` }));
