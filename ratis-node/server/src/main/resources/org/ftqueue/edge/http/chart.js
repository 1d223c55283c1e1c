// Draws the last hour, which the node keeps. The legend has the values under the pointer.
import { figuresAt } from './requests.js';
import { $, duration, make, rate, say, whole } from './text.js';

/** A node that has run for less than an hour shows a shorter span. */
const SPANS_MILLIS = [1, 5, 15, 30, 60].map(minutes => minutes * 60000);

/** Of the view box. */
const WIDTH = 360;
const HEIGHT = 100;

const line = (name, colour, values) => ({ name, colour, values });
const RATES = {
  title: 'Per second',
  format: rate,
  lines: [line('pushes', 'blue', past => past.pushesPerSecond), line('pops', 'green', past => past.popsPerSecond)],
};
const ATTEMPTS = {
  title: 'Attempts per second',
  format: rate,
  lines: [line('done', 'green', past => past.acknowledgedPerSecond), line('failed', 'red', past => past.failedPerSecond)],
};
const items = (...lines) => ({ title: 'Items', format: whole, lines });

export const OF_ALL_QUEUES = [
  items(line('in all queues', 'blue', past => past.size.map((size, i) => size === null ? null : size + past.leased[i] + past.delayed[i]))),
  RATES, ATTEMPTS];
export const OF_ONE_QUEUE = [
  items(line('ready', 'blue', past => past.size), line('leased', 'green', past => past.leased),
    line('delayed', 'amber', past => past.delayed), line('dead', 'red', past => past.dead)),
  RATES, ATTEMPTS];

/** Returns the lowest round number above the value. */
const roundedUp = value => {
  const power = 10 ** Math.floor(Math.log10(Math.max(1, value)));
  return [1, 2, 3, 4, 5, 6, 8, 10].map(factor => factor * power).find(top => top > value);
};

/** An unknown value interrupts the line. "h0" makes a single sample a dot. */
const outline = (xs, values, top) => values.map((value, i) => {
  if (value === null) return '';
  const point = `${xs[i].toFixed(1)} ${(HEIGHT * (1 - value / top)).toFixed(1)}`;
  return i > 0 && values[i - 1] !== null ? `L${point}` : `M${point}h0`;
}).join('');

/** Adds one chart to the container, and returns the function that draws a history, or nothing for null. */
const chart = (container, { title, format, lines }) => {
  const figure = $('chart').content.firstElementChild.cloneNode(true);
  const part = selector => figure.querySelector(selector);
  const paths = lines.map(({ colour }) => {
    const path = part('.pointer').cloneNode();
    path.setAttribute('class', colour);
    return path;
  });
  const numbers = lines.map(() => make('span', { className: 'value' }));
  say(part('b'), title);
  part('svg').append(...[...paths].reverse());
  part('.legend').append(...lines.map(({ name, colour }, i) => make('span', { className: colour }, `${name} `, numbers[i])));
  container.append(figure);

  let agoMillis = [];
  let xs = [];
  let series = [];
  let pointed = -1;

  /** @param sample its index; -1 while the pointer is elsewhere */
  const point = sample => {
    pointed = sample;
    series.forEach((values, i) => say(numbers[i], (values[sample] ?? null) === null ? '' : format(values[sample])));
    part('.pointer').setAttribute('d', sample < 0 ? '' : `M${xs[sample]} 0V${HEIGHT}`);
    say(part('.moment'), sample >= 0 ? `${duration(agoMillis[sample])} ago` : agoMillis.length ? '' : 'no samples yet');
  };
  part('svg').addEventListener('pointermove', event => {
    const box = part('svg').getBoundingClientRect();
    const distances = xs.map(x => Math.abs(x - WIDTH * (event.clientX - box.left) / box.width));
    point(distances.indexOf(Math.min(...distances)));
  });
  part('svg').addEventListener('pointerleave', () => point(-1));

  return past => {
    agoMillis = past ? past.agoMillis : [];
    const spanMillis = SPANS_MILLIS.find(span => span >= (agoMillis[0] ?? 0)) ?? SPANS_MILLIS.at(-1);
    xs = agoMillis.map(ago => WIDTH * (1 - ago / spanMillis));
    say(part('.since'), `${duration(spanMillis)} ago`);
    series = lines.map(({ values }) => past ? values(past) : []);
    const highest = series.map(values => Math.max(0, ...values));
    const top = roundedUp(Math.max(...highest));
    paths.forEach((path, i) => path.setAttribute('d', outline(xs, series[i], top)));
    say(part('.top'), whole(top));
    part('svg').setAttribute('aria-label',
      `${title}, highest values of the last hour: ${lines.map(({ name }, i) => `${name} ${format(highest[i])}`).join(', ')}`);
    point(pointed < xs.length ? pointed : -1);
  };
};

/**
 * Adds charts to the container. Returns the function that empties them and returns their part of the page. Its argument gives the id of
 * the queue, 0 for all queues, or undefined while that is not known.
 */
export const charts = (container, kinds) => {
  const draws = kinds.map(kind => chart(container, kind));
  const show = past => draws.forEach(draw => draw(past));
  return queueId => {
    show(null);
    return {
      title: 'charts',
      shownIn: [container.id],
      read: async () => {
        const past = queueId() === undefined ? null : await figuresAt('history.json', { id: queueId() });
        return () => show(past);
      },
    };
  };
};
