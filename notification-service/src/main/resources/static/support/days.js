// The chart of sent and failed emails per day. Its bars are radio buttons, which filter the list.
import { byId, element, messageOf } from '../dom.js';
import { shortTime } from '../format.js';

/** @typedef {{date: string, since: string, until: string, sent: number, failed: number}} Day */
/** @typedef {{days: Day[], timeZone: string, countedAt: string}} Counts */

/** @type {Counts | undefined} */
let counts;
let chosen = '';
let nextLoadAt = 0;

// On a phone, the chart would push the first emails off the screen.
byId('daily').toggleAttribute('open', !matchMedia('(max-width: 44rem)').matches);

/** @param {string} text starts with a date, which is shown whatever the browser's time zone */
export const dayName = text => new Date(text.slice(0, 10)).toLocaleDateString(undefined, { weekday: 'short', month: 'short', day: 'numeric', timeZone: 'UTC' });

/** @param {Day} day */
const periodOf = ({ since, until }) => `${since}/${until}`;

/** @param {Day[]} days @param {'sent' | 'failed'} result */
const total = (days, result) => `${days.reduce((sum, day) => sum + day[result], 0).toLocaleString()} ${result}`;

/** Keeps an existing bar, which may have the focus. @param {Day} day @param {number} position @param {Day[]} days */
function showBar(day, position, days) {
  const bar = byId('days').querySelectorAll('label')[position]
      ?? byId('days').appendChild(element('label', '', element('input'), element('span', 'failed'), element('span', 'sent')));
  const peak = Math.max(1, ...days.map(({ sent, failed }) => sent + failed));
  bar.title = `${dayName(day.date)}: ${total([day], 'sent')}, ${total([day], 'failed')}`;
  bar.dataset.day = String(Number(day.date.slice(8)));
  bar.style.setProperty('--sent', String(day.sent && Math.max(0.05, day.sent / peak)));
  bar.style.setProperty('--failed', String(day.failed && Math.max(0.05, day.failed / peak)));
  Object.assign(bar.children[0], { type: 'radio', name: 'day', value: periodOf(day), checked: periodOf(day) === chosen, ariaLabel: bar.title });
}

/** @param {string} period that of the list */
export function showDays(period) {
  chosen = period;
  if (!counts) return;
  counts.days.forEach(showBar);
  const day = counts.days.find(each => periodOf(each) === chosen);
  const days = day ? [day] : counts.days.slice(chosen === 'week' ? -7 : 0);
  byId('days-total').replaceChildren(element('strong', '', day ? dayName(day.date) : `Last ${days.length} days`),
      element('span', 'sent', total(days, 'sent')), element('span', 'failed', total(days, 'failed')));
  byId('days-note').replaceChildren(`By the day in ${counts.timeZone}, as of `, shortTime(counts.countedAt));
}

/** @param {import('../live.js').Get} get */
export async function loadDays(get) {
  if (Date.now() < nextLoadAt) return;
  nextLoadAt = Date.now() + 60000; // a slow or failed count is not repeated at once
  try {
    counts = await get('/emails/daily');
    nextLoadAt = 0;
    showDays(chosen);
  } catch (problem) {
    counts = undefined;
    byId('days-note').textContent = `The emails could not be counted: ${messageOf(problem)}`;
  }
}
