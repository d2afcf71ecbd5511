// Names and marks for orders and emails, shared by the list and the order.
import { element } from '../dom.js';
import { capitalized, shortTime } from '../format.js';

/** @import { Attachment, Email, Order } from './types.js' */

/** @type {Record<string, string>} */
const TONES = { SENT: 'good', DELIVERED: 'good', ARRIVED: 'good', WAITING: 'busy', OUTCOME_UNKNOWN: 'wait' };

/** ISO 4217 minor units other than two. Intl differs from it, for example for IDR. */
const MINOR_UNITS = {
  0: 'BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX UYI VND VUV XAF XOF XPF', 3: 'BHD IQD JOD KWD LYD OMR TND', 4: 'CLF UYW',
};

/** @typedef {Pick<Email, 'label' | 'situation' | 'needsAttention'> & {handled?: boolean, beforeCorrection?: boolean, duringCorrection?: boolean}} Status */

/** @param {Status} email */
export const toneOf = ({ situation, needsAttention, beforeCorrection, duringCorrection }) =>
    (beforeCorrection || duringCorrection) && !needsAttention ? 'plain' : TONES[situation] ?? (needsAttention ? 'bad' : 'plain');

/** @param {Status} email */
function labelOf({ label, situation, needsAttention, handled, beforeCorrection, duringCorrection }) {
  if (duringCorrection) return 'Sent to the old or the new address';
  if (!beforeCorrection) return handled ? 'Handled' : label;
  return `${['OUTCOME_UNKNOWN', 'COMPLAINED'].includes(situation) ? `${label} at` : needsAttention ? 'Failed at' : 'Sent to'} the old address`;
}

/** @param {Status} email */
export function badge(email) {
  const made = element('span', 'badge', labelOf(email));
  made.dataset.tone = toneOf(email);
  return made;
}

/** Marks a row that needs a person. @param {HTMLElement} row @param {Status} email */
export function markAttention(row, email) {
  row.classList.toggle('attention', email.needsAttention);
  row.dataset.tone = toneOf(email);
}

/** Without the prefix of the WooCommerce plugin. @param {string} kind */
export const kindName = kind => capitalized(kind.replace(/^wc-(?=.)/, '').replace(/[-_]+/g, ' '));

/**
 * The key of a message is usually generated, so it is no part of its title.
 * @param {{kind?: string | null, key?: string | null, subject?: string | null, message?: boolean, private?: boolean}} email
 */
export function emailTitle(email) {
  const kind = email.private && email.kind === 'message' ? 'Private message' : kindName(email.kind ?? 'email');
  return email.subject ?? kind + (email.key && !email.message ? ` “${email.key}”` : '');
}

/** @param {Order} order */
export function amountOf({ totalAmount, currency }) {
  if (!currency || totalAmount === null) return '';
  const digits = Number(Object.entries(MINOR_UNITS).find(([, currencies]) => currencies.includes(currency))?.[0] ?? 2);
  return (totalAmount / 10 ** digits).toLocaleString(undefined,
      { style: 'currency', currency, minimumFractionDigits: digits, trailingZeroDisplay: 'stripIfInteger' });
}

/** @param {Order} order */
export const corrections = order => order.steps.filter(step => step.step === 'ADDRESS_CORRECTED').length;

/**
 * Returns a name that is unique within the order. An email that was sent again is named after its original.
 * The subject of a standalone message is already the heading of its page.
 * @param {Order} order
 * @param {Email} email
 * @returns {string}
 */
export function emailName(order, email) {
  /** @param {Email} each */
  const base = each => {
    const original = each.resendOf && order.emails.find(other => other.id === each.resendOf && !other.resendOf);
    const name = original ? emailName(order, original) : order.key && each.message ? kindName(each.kind) : emailTitle(each);
    return name + (each.resendOf ? ', sent again' : each.copyOf ? ', shop’s copy' : each.ccOrBcc ? ', Cc or Bcc' : '');
  };
  const alike = order.emails.filter(each => each.resendOf === email.resendOf && base(each) === base(email));
  return base(email) + (alike.length > 1 ? ` (${alike.indexOf(email) + 1})` : '');
}

/** @param {Attachment[]} attachments */
export const attachmentsOf = attachments => attachments.length === 0 ? ''
    : 'Attachments: ' + attachments.map(({ name, contentType, available }) => (name ?? contentType) + (available ? '' : ' (no longer stored)')).join(', ');

/**
 * A search result or a rejected report.
 * @param {string} key changes with its content
 * @param {HTMLElement} title
 * @param {HTMLElement} facts
 * @param {string} at
 * @param {Status | null} [status]
 */
export function entry(key, title, facts, at, status) {
  const item = element('li', '', element('div', 'about', title, facts), status ? badge(status) : '', shortTime(at));
  item.dataset.key = key;
  if (status) markAttention(item, status);
  return item;
}
