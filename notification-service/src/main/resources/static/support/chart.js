// The chart of emails per minute.
import { typedById } from '../dom.js';
import { plural } from '../format.js';

/**
 * @param {string} name
 * @param {Record<string, string | number>} attributes
 * @param {(Node | string)[]} content
 */
function shape(name, attributes, ...content) {
  const made = document.createElementNS('http://www.w3.org/2000/svg', name);
  for (const [key, value] of Object.entries(attributes)) made.setAttribute(key, String(value));
  made.append(...content);
  return made;
}

const clock = new Intl.DateTimeFormat(undefined, { timeStyle: 'short' });

/**
 * Draws in pixels, so that the labels keep their size on a phone.
 * @param {{minute: string, emails: number}[]} minutes
 */
export function showChart(minutes) {
  const chart = typedById('chart', SVGSVGElement);
  const total = minutes.reduce((sum, minute) => sum + minute.emails, 0);
  const peak = Math.max(0, ...minutes.map(minute => minute.emails));
  chart.setAttribute('aria-label', `${plural(total, 'email')} in the last hour, ${peak.toLocaleString()} in the busiest minute`);

  const magnitude = 10 ** Math.floor(Math.log10(Math.max(1, peak)));
  const top = 2 * magnitude * Math.max(1, Math.ceil(peak / magnitude / 2));
  const left = 12 + 8 * top.toLocaleString().length;
  const bottom = chart.clientHeight - 22;
  const step = Math.max(1, (chart.clientWidth - left) / minutes.length);
  /** @param {number} count */
  const y = count => bottom - count / top * (bottom - 10);
  const countAxis = [0, top / 2, top].flatMap(count => [
    shape('line', { x1: left, x2: '100%', y1: y(count), y2: y(count) }),
    shape('text', { class: 'count', x: left - 6, y: y(count) + 4 }, count.toLocaleString())]);
  const bars = minutes.flatMap(({ minute, emails }, index) => {
    const x = left + index * step;
    const label = clock.format(new Date(minute));
    const bar = shape('rect', { x, width: step * 0.8, y: y(emails), height: bottom - y(emails) },
        shape('title', {}, `${label}: ${plural(emails, 'email')}`));
    return index % 15 ? [bar] : [bar, shape('line', { x1: x, x2: x, y1: bottom, y2: bottom + 18 }),
      shape('text', { class: 'time', x: x + 4, y: bottom + 16 }, label)];
  });
  chart.replaceChildren(...countAxis, ...bars);
}
