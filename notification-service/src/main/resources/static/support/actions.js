// What staff can do with an order or an email. Each change is confirmed, and the server audits every action.
import { confirmAction } from '../confirm.js';
import { byId, notify, showProblem } from '../dom.js';
import { request } from '../session.js';
import { showPreview } from './preview.js';
import { corrections, emailName } from './words.js';

/** @import { Email, Order } from './types.js' */

const NOTICE_MILLIS = 8000;

/** @param {string} success */
function announce(success) {
  notify(success);
  setTimeout(() => byId('notice').textContent === success && notify(''), NOTICE_MILLIS);
}

/** Replaces crypto.randomUUID, which is available only over HTTPS. */
function randomKey() {
  const hex = Array.from(crypto.getRandomValues(new Uint8Array(16)), byte => byte.toString(16).padStart(2, '0')).join('');
  return hex.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, '$1-$2-$3-$4-$5');
}

/**
 * @param {Order} order
 * @param {Email} email
 */
const pathOf = (order, email) => `/orders/${order.orderId}/emails/${email.id}`;

/**
 * @param {Order} order
 * @param {Email} email
 * @param {'optional' | 'required'} address
 */
export function sendAgain(order, email, address = 'optional', action = 'Send again') {
  const key = randomKey(); // a second click or a retry sends no second email
  const { mayHaveArrived } = email;
  const text = mayHaveArrived ? 'This email may have arrived. Check with the recipient or the provider first.'
      : ['SENT', 'DELIVERED', 'ARRIVED'].includes(email.situation) ? 'This email was already sent. The recipient gets it once more.'
      : `Kabar sends this email again${email.private ? ', to the same address' : ''}.`;
  confirmAction({
    title: `${action}: ${emailName(order, email)}`, label: 'Send again', to: email.private ? null : address, reason: 'optional', danger: mayHaveArrived,
    text: address === 'required' ? `${text} The address applies to this email only.` : text,
    warning: mayHaveArrived ? 'I accept that the recipient may get it twice' : undefined,
    run: ({ reason, to }) => request('POST', `${pathOf(order, email)}/send-again`, { key, reason, to, acceptDuplicate: mayHaveArrived }),
    done: () => announce('The email will be sent again.'),
  });
}

/**
 * Only the address of an order's customer is stored; any other recipient is corrected for one email.
 * @param {Order} order
 * @param {Email} [email]
 */
export function correctAddress(order, email) {
  if (email && (order.key || email.otherRecipient || email.redirected)) return sendAgain(order, email, 'required', 'Correct the address');
  confirmAction({
    title: 'Correct the customer’s address', label: order.dataExpiredAt ? 'Correct' : 'Correct and send', to: 'required', reason: 'optional',
    text: order.dataExpiredAt ? 'Later emails of this order go to this address. Earlier emails are not sent again, because their data has expired. Do not correct it if the customer has asked for an erasure.'
        : 'The emails of this order that bounced, were rejected or were withheld at the old address are sent again to the new one. All later emails go there too.',
    run: async ({ reason, to }) => {
      /** @type {Order} */
      const after = await request('POST', `/orders/${order.orderId}/corrections`, { to, reason, sendFailed: true });
      if (corrections(after) === corrections(order) && after.emails.length === order.emails.length) {
        throw new Error('The order already has this address, so nothing was sent. Check it with the customer. If it is right, ask an operator to send the email again.');
      }
    },
    done: () => announce('The address was corrected.'),
  });
}

/**
 * @param {Order} order
 * @param {Email} email
 */
export function confirmArrived(order, email) {
  confirmAction({
    title: `It arrived: ${emailName(order, email)}`, label: 'It arrived', reason: 'optional',
    text: 'Confirm that the recipient or the provider has the email. Nothing is sent.',
    run: ({ reason }) => request('POST', `${pathOf(order, email)}/arrived`, { reason }),
    done: () => announce('The email is recorded as arrived.'),
  });
}

/**
 * @param {Order} order
 * @param {Email} email
 */
export function markHandled(order, email) {
  confirmAction({
    title: `Handled: ${emailName(order, email)}`, label: 'Mark as handled', reason: 'optional', danger: true,
    text: `This email did not arrive. Mark it as handled if the recipient has got a new one, or needs none.
        This is final: no later correction of the address sends it.`,
    run: ({ reason }) => request('POST', `${pathOf(order, email)}/handled`, { reason }),
    done: () => announce('The email is marked as handled.'),
  });
}

/**
 * @param {number} id
 * @param {string} name
 * @param {() => unknown} handled
 */
export function markReportHandled(id, name, handled) {
  confirmAction({
    title: `Handled: ${name}`, label: 'Delete the email', danger: true,
    text: 'This deletes the email permanently, and it is never sent. Do so if the shop has sent a new one to the right address, or if none is needed.',
    run: () => request('POST', `/rejected-reports/${id}/handled`, {}),
    done: () => {
      announce('The email was deleted.');
      handled();
    },
  });
}

/**
 * @param {Order} order
 * @param {Email} email
 */
export function discard(order, email) {
  confirmAction({
    title: `Discard: ${emailName(order, email)}`, text: 'The email will not be sent.', label: 'Discard', danger: true, reason: 'required',
    run: ({ reason }) => request('POST', `/waiting-emails/${email.id}/discard`, { reason }),
    done: () => announce('The email was discarded.'),
  });
}

/**
 * Requests customer data, and drops a response that arrives after the user has left the view.
 * @param {string} path
 * @param {(data: any) => void} show
 */
export function reveal(path, show) {
  const view = location.hash;
  notify('');
  request('GET', path).then(data => location.hash === view && show(data)).catch(showProblem);
}

/**
 * @param {Order} order
 * @param {Email} email
 */
export const preview = (order, email) => reveal(`${pathOf(order, email)}/preview`, showPreview);
