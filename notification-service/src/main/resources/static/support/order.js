// One order, or one standalone email, with its emails.
import { byId, messageOf } from '../dom.js';
import { dataExpired } from '../format.js';
import { isSupport } from '../session.js';
import { correctAddress, reveal } from './actions.js';
import { emailCard } from './email.js';
import { plainHistory, technicalDetails } from './history.js';
import { listUrl } from './route.js';
import { amountOf, corrections, emailTitle } from './words.js';

/** @import { Order } from './types.js' */

/** The IDs in the URL. @type {{id: string, email?: string}} */
let wanted = { id: '' };

/** @type {Order | null} */
let shown = null;

/** While order-service is unavailable, it is unknown whether the ID is an order's. @param {Order} order */
const titleOf = ({ orderId, orderNumber, status, kind, key, emails }) =>
    key ? emailTitle({ ...emails[0], kind, key }) : status ? `Order ${orderNumber ?? orderId}` : orderId;

/** Erasure replaces an address with one in this domain, which masking leaves visible. @param {string | null} address */
const isErased = address => Boolean(address?.endsWith('@kabar.invalid'));

/** The ID of a requested email also leads to its order. */
function markLinkedEmail() {
  const cards = [...byId('emails').children];
  const linked = cards.length > 1 ? cards.find(card => card.id === `email-${wanted.email ?? wanted.id}`) : undefined;
  for (const card of cards) card.ariaCurrent = card === linked ? 'true' : null;
  return linked;
}

function revealLinkedEmail() {
  const linked = markLinkedEmail();
  linked?.querySelector('a')?.focus({ preventScroll: true });
  linked?.scrollIntoView({ block: 'nearest' });
}

/** @param {() => void} render replaces elements; the focus and the open details stay as they were */
function keepingPlace(render) {
  const focused = document.activeElement;
  const card = focused?.closest('.email')?.id;
  const open = [...byId('order').querySelectorAll('details[open]')].map(details => details.id);
  render();
  for (const id of open) document.getElementById(id)?.setAttribute('open', '');
  if (!focused || focused.checkVisibility()) return;
  const successor = focused.isConnected ? null : document.getElementById(focused.id) ?? document.getElementById(card ?? '')?.querySelector('a');
  (successor ?? byId('order-title')).focus({ preventScroll: true });
}

/** @param {Order} order */
function render(order) {
  const ownSteps = order.steps.filter(step => !step.email || !order.emails.some(email => email.id === step.email));
  const erased = isErased(order.customer);
  const customer = order.dataExpiredAt ? dataExpired(order.dataExpiredAt, !order.key) : order.customer;
  byId('order-title').textContent = titleOf(order);
  document.title = `${order.key && order.emails[0]?.message ? 'Message' : titleOf(order)} · Kabar`; // no erasure reaches a subject in the browser's history
  byId('order-summary').textContent = [erased ? 'Address erased' : customer, amountOf(order),
    order.reference && `Reference: ${order.reference}`, order.brand && `Brand: ${order.brand}`].filter(Boolean).join(' · ');
  byId('order-related').hidden = !order.reference;
  byId('order-related').setAttribute('href', listUrl({ q: order.reference ?? '' }));
  byId('order-full').hidden = erased || !order.customer?.includes('***');
  byId('order-correct').hidden = erased || !order.status || !(order.dataExpiredAt || order.customer?.includes('@'));
  byId('order-note').textContent = order.note ?? '';
  byId('subjects-hint').hidden = erased || !order.emails.some(email => email.private && !email.secret && !email.subject && !email.dataExpiredAt);
  byId('no-emails').hidden = order.emails.length > 0;
  byId('emails').replaceChildren(...order.emails.map(email => emailCard(order, email)));
  byId('order-history').replaceChildren(plainHistory(ownSteps), order.key && ownSteps.length === 0 ? ''
      : technicalDetails('order-details', [[order.status ? 'Order ID' : 'ID', order.orderId], ['Verdict', !isSupport() && order.verdict]], ownSteps, order.key ? 'Other details' : 'Details of the order'));
  byId('order-history-title').hidden = !ownSteps.some(step => step.plain);
  byId('order-body').hidden = false;
  markLinkedEmail();
}

/** @param {Order} order */
function show(order) {
  if (JSON.stringify(order) === JSON.stringify(shown)) return; // keeps the user's selection
  const first = !shown;
  keepingPlace(() => render(order));
  shown = order; // only if it could be rendered, because the next update builds on it
  if (first) revealLinkedEmail();
}

/**
 * Keeps the addresses and file names that were revealed, until they are erased or expire: requesting them again would add an audit record.
 * @param {Order} order
 * @param {Order} before
 */
function withRevealed(order, before) {
  for (const email of order.emails) {
    const known = before.emails.find(each => each.id === email.id);
    if (!isErased(email.otherRecipient) && !email.dataExpiredAt) email.otherRecipient &&= known?.otherRecipient ?? email.otherRecipient;
    for (const [index, file] of email.attachments.entries()) if (file.available) file.name ??= known?.attachments[index]?.name ?? null;
  }
  const changed = isErased(order.customer) || order.dataExpiredAt || before.dataExpiredAt || corrections(order) !== corrections(before);
  return changed ? order : { ...order, customer: before.customer ?? order.customer };
}

/** @param {{id: string, email?: string}} ids */
export function openOrder(ids) {
  const same = shown?.orderId === ids.id;
  wanted = ids;
  if (same) return revealLinkedEmail();
  closeOrder();
  byId('order-title').textContent = 'Loading…';
}

/** Also masks the addresses again. */
export function closeOrder() {
  shown = null;
  byId('order-body').hidden = true;
  for (const id of ['order-summary', 'order-note', 'emails', 'order-history']) byId(id).replaceChildren();
  byId('order-full').hidden = byId('order-correct').hidden = true;
}

/** @param {import('../live.js').Get} get */
export async function loadOrder(get) {
  const [ids, before] = [wanted, shown];
  // A dialog returns the focus to the button that opened it, so that button must not be replaced meanwhile.
  const isCurrent = () => ids === wanted && before === shown && !byId('order').hidden && !document.querySelector('dialog[open]');
  try {
    const order = await get(`/orders/${ids.id}`);
    if (isCurrent()) show(before ? withRevealed(order, before) : order);
  } catch (problem) {
    if (!isCurrent()) return;
    if (before) throw problem; // the order stays, marked as out of date
    byId('order-title').textContent = 'This order cannot be shown';
    byId('order-note').textContent = messageOf(problem);
  }
}

byId('order-full').addEventListener('click', () => shown && reveal(`/orders/${shown.orderId}?full=true`, show));
byId('order-correct').addEventListener('click', () => shown && correctAddress(shown));
