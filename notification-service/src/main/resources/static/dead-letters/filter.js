// The filter of the dead letters. The URL's fragment holds it: #/?cause=REJECTED&until=2026-03-14T10:15
import { byId, notify } from '../dom.js';
import { CAUSES, UUID, formatTime } from '../format.js';
import { refresh } from '../live.js';
import { STATES } from './details.js';

const form = byId('filter');
const fields = [...form.elements].filter(field => field.name);
const defaultOf = field => field.name === 'state' ? 'OPEN' : '';
const isTime = field => field.type === 'datetime-local';

/** The fields that differ from their defaults, as the query of a URL. */
export const filterQuery = () => new URLSearchParams(
    fields.filter(field => field.value !== defaultOf(field) || !field.validity.valid).map(field => [field.name, field.value])).toString();

export const selectsOpen = () => ['OPEN', ''].includes(form.elements.state.value);

/** Returns the filter as the API takes it, or fails with the reason why it cannot be applied. */
export async function readFilter(get) {
  const incomplete = fields.find(field => !field.validity.valid);
  if (incomplete) throw new Error(`Enter both a date and a time for “${incomplete.labels[0].textContent.trim()}”, or clear it.`);
  const wanted = Object.fromEntries(fields.filter(field => field.value.trim())
      .map(field => [field.name, isTime(field) ? new Date(field.value).toISOString() : field.value.trim()]));
  if (!wanted.orderId || UUID.test(wanted.orderId)) return wanted;
  const { orders } = await get('/orders?' + new URLSearchParams({ orderNumber: wanted.orderId }));
  if (orders.length === 0) throw new Error(`No order has the number “${wanted.orderId}”.`);
  return { ...wanted, orderId: orders[0].id };
}

export function filterInWords(wanted) {
  const words = [];
  if (wanted.cause) words.push('with the cause “' + CAUSES[wanted.cause] + '”');
  if (wanted.orderId) words.push('of order ' + wanted.orderId);
  if (wanted.kind) words.push('of the kind “' + wanted.kind + '”');
  if ('copies' in wanted) words.push(wanted.copies ? 'among the shop’s copies' : 'without the shop’s copies');
  if (wanted.since) words.push('that failed since ' + formatTime(wanted.since));
  if (wanted.until) words.push('that failed before ' + formatTime(wanted.until));
  return words.join(', ');
}

const inUrl = () => new URLSearchParams(location.hash.replace(/^[^?]*/, ''));

function followUrl() {
  form.reset(); // also clears a date without a time
  for (const field of fields) field.value = inUrl().get(field.name) ?? defaultOf(field);
  if (filterQuery()) byId('filters').open = true;
}

/** Each digit of a time is a change, and Back does not walk through those. */
function apply({ target }) {
  const query = filterQuery();
  history[isTime(target) && inUrl().has(target.name) ? 'replaceState' : 'pushState'](null, '', query ? `#/?${query}` : '#/');
  notify('');
  refresh();
}

form.elements.state.append(...Object.entries({ ...STATES, DISCARDED: 'Handled or discarded' }).map(([state, name]) => new Option(name, state)), new Option('All', ''));
form.elements.cause.append(new Option('All', ''), ...Object.entries(CAUSES).map(([cause, name]) => new Option(name, cause)));
followUrl();

form.addEventListener('submit', event => event.preventDefault());
form.addEventListener('change', apply);
byId('clear').addEventListener('click', event => {
  form.reset();
  apply(event);
});
addEventListener('popstate', () => {
  for (const dialog of document.querySelectorAll('dialog')) dialog.close(); // it belongs to the previous filter
  followUrl();
  refresh();
});
