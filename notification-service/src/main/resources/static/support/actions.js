// What staff can do with an order or an email. Each change is confirmed, and the server audits every action.
import { Warning, confirmAction } from '../confirm.js';
import { announce, byId, notify, showProblem, typedById } from '../dom.js';
import { NOTHING_CHANGED } from '../format.js';
import { RequestFailed, request } from '../session.js';
import { explainRejection, resultOf } from './colleagues.js';
import { closingNotice, correctionNotice, resendNotice } from './notices.js';
import { showPreview } from './preview.js';
import { emailName } from './words.js';

/** @import { Email, Order } from './types.js' */
/** @typedef {(order: Order, email: Email) => void} EmailAction what a button of an email does */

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

const addressField = typedById('act-to', HTMLInputElement);
let closedDialogs = 0;
byId('act').addEventListener('close', () => {
  closedDialogs++;
  addressField.readOnly = false;
});

/**
 * Locks the dialog's address unless the request was certainly rejected: after a request that took effect, another address would get nothing.
 * @param {string} path
 * @param {object} body
 * @returns {Promise<Order>}
 */
async function postWithAddress(path, body) {
  const dialog = closedDialogs;
  const isShown = () => dialog === closedDialogs; // after Back, the field may belong to the next dialog
  const wasLocked = addressField.readOnly;
  addressField.readOnly = true;
  const order = await request('POST', path, body).catch(problem => {
    const explained = problem instanceof RequestFailed && problem.type;
    if (explained && problem.status < 500) {
      if (isShown()) addressField.readOnly = wasLocked;
      throw problem;
    }
    // Closing the dialog unlocks the address, and the next dialog makes a new request.
    const advice = isShown() ? 'so its address is locked. Repeating it sends no second email' : 'so check the order before you try again';
    throw new Error(`${explained ? problem.message : 'Kabar did not respond.'} The request may have taken effect, ${advice}.`);
  });
  if (isShown()) addressField.readOnly = wasLocked;
  return order;
}

/**
 * @param {Order} order
 * @param {Email} email
 */
function effectOfSendingAgain(order, email) {
  if (email.mayHaveArrived) return 'This email may have arrived. Check with the recipient or the provider first.';
  if (email.beforeCorrection || email.duringCorrection) return `This email ${email.beforeCorrection ? 'went' : 'may have gone'} to an old address. Kabar sends it to the customer’s address, currently ${order.customer}, even if it has already reached the customer.`;
  if (['SENT', 'DELIVERED', 'ARRIVED'].includes(email.situation)) return 'This email was already sent. The recipient gets it once more.';
  return `Kabar sends this email again${email.private ? ', to the same address' : ''}.`;
}

/**
 * @param {Order} order
 * @param {Email} email
 * @param {'optional' | 'required' | 'customer'} address
 */
export function sendAgain(order, email, address = 'optional', action = 'Send again') {
  const key = randomKey(); // a second click or a retry sends no second email
  const { mayHaveArrived } = email;
  const toCustomer = address === 'customer' || undefined;
  const text = effectOfSendingAgain(order, email);
  confirmAction({
    title: `${action}: ${emailName(order, email)}`, label: 'Send again', to: email.private || address === 'customer' ? null : address, reason: 'optional', danger: mayHaveArrived,
    text: { optional: text, required: `${text} The address applies to this email only.`, customer: `Kabar sends this email to the customer’s address, currently ${order.customer}, even if the customer already has it.` }[address],
    warning: mayHaveArrived ? 'I accept that the recipient may get it twice' : undefined,
    run: ({ reason, to }) => resultOf(order, email,
        postWithAddress(`${pathOf(order, email)}/send-again`, { key, reason, to, toCustomer, acceptDuplicate: mayHaveArrived }),
        change => resendNotice(change, email, { key, to })),
    done: announce,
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
    text: order.dataExpiredAt ? 'Later emails of this order go to this address. Earlier emails are not sent again, because their data has expired.'
        : 'The emails of this order that bounced, were rejected or were withheld at the old address are sent again to the new one, unless a copy may have arrived. All later emails go there too.',
    run: ({ reason, to }) => resultOf(order, undefined, postWithAddress(`/orders/${order.orderId}/corrections`, { to, reason, sendFailed: true }),
        change => correctionNotice(change, to)),
    done: announce,
  });
}

/** @type {EmailAction} */
export function confirmArrived(order, email) {
  confirmAction({
    title: `It arrived: ${emailName(order, email)}`, label: 'It arrived', reason: 'optional',
    text: 'Confirm that the recipient or the provider has the email. Nothing is sent.',
    run: ({ reason }) => resultOf(order, email, request('POST', `${pathOf(order, email)}/arrived`, { reason }),
        change => closingNotice(change, email, 'ARRIVED', 'The email was recorded as arrived.')),
    done: announce,
  });
}

/** @type {EmailAction} */
export function markHandled(order, email) {
  confirmAction({
    title: `Handled: ${emailName(order, email)}`, label: 'Mark as handled', reason: 'optional', danger: true,
    text: `This email did not arrive. Mark it as handled if the recipient has got a new one, or needs none.
        This is final: no later correction of the address sends it.`,
    run: ({ reason }) => resultOf(order, email, request('POST', `${pathOf(order, email)}/handled`, { reason }),
        change => closingNotice(change, email, 'OPERATED', 'The email was marked as handled.')),
    done: announce,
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
    run: () => request('POST', `/rejected-reports/${id}/handled`, {}).catch(problem => {
      if (!(problem instanceof RequestFailed && problem.type?.endsWith('no-such-report'))) throw problem;
      throw new Warning(`${NOTHING_CHANGED} The entry is no longer open.`);
    }),
    done: () => {
      announce('The email was deleted.');
      handled();
    },
  });
}

/** @type {EmailAction} */
export function discard(order, email) {
  confirmAction({
    title: `Discard: ${emailName(order, email)}`, label: 'Discard', danger: true, reason: 'required',
    text: `Kabar stops trying to send this email.${email.mayHaveArrived ? ' It may already have arrived.' : ''}`,
    run: ({ reason }) => request('POST', `/waiting-emails/${email.id}/discard`, { reason }).catch(problem => explainRejection(order, email, problem)),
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

/** @type {EmailAction} */
export const preview = (order, email) => reveal(`${pathOf(order, email)}/preview`, showPreview);
