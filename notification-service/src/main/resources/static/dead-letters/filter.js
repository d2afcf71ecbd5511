// The filter of the dead letters. The URL's fragment holds it: #/?cause=REJECTED&until=2026-03-14T10:15:00Z
import { byId, notify } from '../dom.js';
import { CAUSES, UUID, formatTime } from '../format.js';
import { refresh } from '../live.js';
import { STATES } from './details.js';

const form = byId('filter');
const fields = [...form.elements].filter(field => field.name);
const defaultOf = field => field.name === 'state' ? 'OPEN' : '';
const isTime = field => field.type === 'datetime-local';
const incompleteField = () => fields.find(field => !field.validity.valid);

/** A fragment of only digits opens that dead letter. */
const inUrl = () => new URLSearchParams(location.hash.replace(/^#(\d+$|\/?\??)/, ''));

/** Changes whenever the filter does, and is empty without one. */
export const filterKey = () => inUrl().toString() + (incompleteField()?.name ?? '');

/** Without an offset, a time would select other rows in each time zone. */
const isInstant = text => /^\d{4}-\d\d-\d\dT\d\d:\d\d:[\d.]+(Z|[+-]\d\d:\d\d)$/.test(text) && !isNaN(new Date(text));
const localTime = at => new Date(at - at.getTimezoneOffset() * 60000).toISOString().slice(0, 16);

function isReadable([name, value]) {
  const field = fields.find(each => each.name === name);
  if (!field || inUrl().getAll(name).length > 1) return false;
  if (field.options) return [...field.options].some(option => option.value === value);
  return !value || !isTime(field) || isInstant(value);
}

export const selectsOpen = () => ['OPEN', ''].includes(form.elements.state.value);

/** Returns the filter as the API takes it, or fails with the reason why it cannot be applied. */
export async function readFilter(get) {
  const incomplete = incompleteField();
  if (incomplete) throw new Error(`Enter both a date and a time for “${incomplete.labels[0].textContent.trim()}”, or clear it.`);
  const unreadable = [...inUrl()].find(entry => !isReadable(entry));
  if (unreadable) throw new Error(`The page cannot read “${unreadable.join('=')}” in its URL. Set that filter again, or choose Clear.`);
  const wanted = Object.fromEntries(fields.map(field => [field.name, inUrl().get(field.name)?.trim() ?? defaultOf(field)]).filter(([, value]) => value));
  if (!wanted.orderId || UUID.test(wanted.orderId)) return wanted;
  const { orders } = await get('/orders?' + new URLSearchParams({ orderNumber: wanted.orderId }));
  if (orders.length === 0) throw new Error(`No order has the number “${wanted.orderId}”.`);
  return { ...wanted, orderId: orders[0].id };
}

/** The order's number or ID, as it was typed. */
export const typedOrder = () => inUrl().get('orderId')?.trim();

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

function followUrl() {
  form.reset(); // also clears a date without a time
  for (const field of fields) {
    const value = inUrl().get(field.name) ?? defaultOf(field);
    if (!isTime(field)) field.value = value;
    else if (isInstant(value)) field.value = localTime(new Date(value));
  }
  if (filterKey()) byId('filters').open = true;
}

function apply(query, replace = false) {
  history[replace ? 'replaceState' : 'pushState'](null, '', query ? `#/?${query}` : '#/');
  notify('');
  refresh();
}

/** Keeps the URL's other values, which their fields may be unable to show. */
function applyField({ target: field }) {
  const query = inUrl();
  if (field.value === defaultOf(field)) query.delete(field.name);
  else query.set(field.name, isTime(field) ? new Date(field.value).toISOString() : field.value);
  apply(query.toString(), isTime(field) && inUrl().has(field.name)); // each digit of a time is a change, and Back skips those
}

form.elements.state.append(...Object.entries({ ...STATES, DISCARDED: 'Handled or discarded' }).map(([state, name]) => new Option(name, state)), new Option('All', ''));
form.elements.cause.append(new Option('All', ''), ...Object.entries(CAUSES).map(([cause, name]) => new Option(name, cause)));
followUrl();

form.addEventListener('submit', event => event.preventDefault());
form.addEventListener('change', applyField);
byId('clear').addEventListener('click', () => {
  apply('');
  followUrl();
});
addEventListener('popstate', () => {
  for (const dialog of document.querySelectorAll('dialog')) dialog.close(); // it belongs to the previous filter
  followUrl();
  refresh();
});
