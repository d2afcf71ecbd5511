// The table of recent emails. Rows are kept, so that an update leaves the focus and the pointer's target in place.
import { byId, element, link } from '../dom.js';
import { shortTime } from '../format.js';
import { orderUrl } from './route.js';
import { badge, emailTitle, kindName, markAttention } from './words.js';

/** @import { ListedEmail } from './types.js' */

const body = byId('rows');

/** @param {ListedEmail} email */
const rowId = email => `row-${email.id}`;

/** An id begins with its time, so only its end tells orders apart. @param {ListedEmail} email */
const numberOf = ({ orderNumber, reference, key, orderId }) => orderNumber ?? reference ?? key ?? `No number (…${orderId.slice(-8)})`;

/** @param {ListedEmail} email */
function newRow(email) {
  const remark = email.resend || email.copy ? element('span', 'soft', email.copy ? ' (shop’s copy)' : ' (again)') : '';
  const row = element('tr', '', element('td', 'at', shortTime(email.at)), element('td', 'kind', kindName(email.kind), remark),
      element('td', 'subject', link('', orderUrl(email.orderId, email.id)), element('span', 'detail')), element('td', 'recipient'), element('td', 'situation'));
  row.id = rowId(email);
  return row;
}

/**
 * @param {HTMLElement} row
 * @param {ListedEmail} email
 */
function fill(row, email) {
  const shown = JSON.stringify(email);
  if (row.dataset.shown === shown) return;
  row.dataset.shown = shown;
  row.querySelector('a')?.replaceChildren(email.message ? emailTitle(email) : numberOf(email));
  row.querySelector('.detail')?.replaceChildren(email.message && !email.private ? `${email.orderNumber ? 'Order' : 'Reference'} ${numberOf(email)}` : '');
  row.querySelector('.recipient')?.replaceChildren(email.recipient ?? '', email.ccOrBcc ? element('span', 'detail', 'Cc or Bcc') : '');
  row.querySelector('.situation')?.replaceChildren(badge(email));
  row.classList.toggle('message', Boolean(email.message));
  markAttention(row, email);
}

/** @param {ListedEmail[]} emails */
export function showRows(emails) {
  const wanted = new Set(emails.map(rowId));
  for (const row of [...body.children]) if (!wanted.has(row.id)) row.remove();
  emails.forEach((email, position) => {
    const row = document.getElementById(rowId(email)) ?? newRow(email);
    fill(row, email);
    if (body.children[position] !== row) body.insertBefore(row, body.children[position] ?? null);
  });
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
