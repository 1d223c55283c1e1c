// The table of nodes.
import { keyed, patch } from './patch.js';
import { $, duration, make, say } from './text.js';

const row = (node, figures) => {
  const own = node.id === figures.node;
  const name = node.http && !own ? make('a', { href: `${location.protocol}//${node.http}/` }, node.id)
    : own ? `${node.id} (this one)` : node.id;
  const role = node.silent ? 'does not answer' : node.id === figures.leader ? 'leader' : own ? figures.role : figures.leader ? 'follower' : '–';
  const heard = own ? 'now' : node.lastHeardMillis < 0 ? '–' : `${duration(node.lastHeardMillis)} ago`;
  const className = node.silent ? 'bad' : '';
  return keyed(node.id, make('tr', {}, make('th', { scope: 'row' }, name), make('td', { className }, role), make('td', { className }, heard)));
};

export const showNodes = figures => {
  patch($('nodes').tBodies[0], figures.nodes.map(node => row(node, figures)));
  say($('nodes-note'), figures.role === 'leader' || !figures.leader ? '' : `Most waiting consumers are counted in the console of ${figures.leader}.`);
};

/** Returns a problem for each member that this node does not hear. Every view shows those. */
export const silentNodes = figures => figures.nodes.filter(node => node.silent).map(node => ({
  check: `silent ${node.id}`,
  text: `Node ${node.id} does not answer ${figures.node}.${node.lastHeardMillis < 0 ? '' : ` It was last heard ${duration(node.lastHeardMillis)} ago.`}`,
}));
