// The table of recent emails. Rows are kept, so that an update leaves the focus and the pointer's target in place.
import { byId, element, link, setChildren, setContent } from '../dom.js';
import { shortTime } from '../format.js';
import { orderUrl } from './route.js';
import { badge, emailTitle, kindName, markAttention } from './words.js';

/** @import { ListedEmail } from './types.js' */

const body = byId('rows');

/** @param {ListedEmail} email */
const rowId = email => `row-${email.id}`;

/** An id begins with its time, so only its end tells orders apart. @param {ListedEmail} email */
const numberOf = ({ orderNumber, reference, key, orderId, incomplete }) =>
    orderNumber ?? reference ?? key ?? `${incomplete ? 'Number unavailable' : 'No number'} (…${orderId.slice(-8)})`;

/** @param {ListedEmail} email */
function newRow(email) {
  const remark = email.resend || email.copy ? element('span', 'soft', email.copy ? ' (shop’s copy)' : ' (again)') : '';
  const row = element('tr', '', element('td', 'at', shortTime(email.at)), element('td', 'kind', kindName(email.kind), remark),
      element('td', 'subject', link('', orderUrl(email.orderId, email.id)), element('span', 'detail')), element('td', 'recipient'), element('td', 'situation'));
  row.id = row.dataset.key = rowId(email);
  return row;
}

/**
 * @param {HTMLElement} row
 * @param {ListedEmail} email
 */
function fill(row, email) {
  setContent(row.querySelector('a'), email.message ? emailTitle(email) : numberOf(email));
  setContent(row.querySelector('.detail'), email.message && !email.private ? `${email.orderNumber ? 'Order' : 'Reference'} ${numberOf(email)}` : '');
  setContent(row.querySelector('.recipient'), email.recipient ?? '', email.ccOrBcc ? element('span', 'detail', 'Cc or Bcc') : '');
  setContent(row.querySelector('.situation'), badge(email));
  row.classList.toggle('message', Boolean(email.message));
  markAttention(row, email);
}

/** @param {ListedEmail[]} emails */
export function showRows(emails) {
  setChildren(body, emails.map(newRow));
  updateRows(emails);
}

/**
 * Updates the rows that are shown, without adding, moving or removing any.
 * @param {ListedEmail[]} emails
 * @returns {{added: number, differs: boolean}} what showRows would change
 */
export function updateRows(emails) {
  let added = 0;
  for (const email of emails) {
    const row = document.getElementById(rowId(email));
    if (row) fill(row, email);
    else added++;
  }
  return { added, differs: added > 0 || emails.length !== body.children.length };
}
