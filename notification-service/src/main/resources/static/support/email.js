// One email of an order: one sentence, one primary action and its history.
import { button, element, link } from '../dom.js';
import { dataExpired, logClues, shortTime } from '../format.js';
import { isSupport } from '../session.js';
import { confirmArrived, correctAddress, discard, markHandled, preview, sendAgain } from './actions.js';
import { plainHistory, technicalDetails } from './history.js';
import { orderUrl } from './route.js';
import { attachmentsOf, badge, emailName, toneOf } from './words.js';

/** @import { Email, Order } from './types.js' */
/** @typedef {{name: string, label: string, run: import('./actions.js').EmailAction, permission?: string}} Action */

/** The actions that the server may offer. @type {Record<string, Action>} */
const ACTIONS = {
  CORRECT_ADDRESS: { name: 'correct-address', label: 'Correct the address', run: correctAddress },
  SEND_AGAIN: { name: 'send-again', label: 'Send again', run: sendAgain },
  SEND_TO_CUSTOMER: { name: 'send-to-customer', label: 'Send to the customer', run: (order, email) => sendAgain(order, email, 'customer', 'Send to the customer') },
  CONFIRM_ARRIVED: { name: 'arrived', label: 'It arrived', run: confirmArrived },
  MARK_HANDLED: { name: 'handled', label: 'Handled', run: markHandled },
  PREVIEW: { name: 'preview', label: 'Preview', run: preview },
  DISCARD: { name: 'discard', label: 'Discard', run: discard, permission: 'may-operate' },
};

/** Kabar does not keep the one-off address of an email that was sent again, so it must be entered again. @type {Action} */
const SEND_TO_ADDRESS = { ...ACTIONS.SEND_AGAIN, run: (order, email) => sendAgain(order, email, 'required') };

/**
 * @param {Order} order
 * @param {Email} email
 */
function buttons(order, email) {
  if (!email.id) return [];
  const addressAtFault = email.situation === 'WAITING' || (email.needsAttention && !['FAILED', 'MAILBOX_FULL'].includes(email.situation));
  const actions = email.actions.flatMap(action => action === 'CORRECT_ADDRESS' && !addressAtFault ? SEND_TO_ADDRESS : ACTIONS[action] ?? []);
  // An email that is fine invites no action, only the provider's log can decide an unknown outcome, and Handled is final.
  const primary = email.needsAttention && email.situation !== 'OUTCOME_UNKNOWN' && ['CORRECT_ADDRESS', 'SEND_AGAIN'].includes(email.actions[0]) && actions[0];
  return actions.map(action => {
    const { name, label, run, permission = 'may-assist' } = action;
    const made = button(label, () => run(order, email), `${name} ${permission} ${action === primary ? 'main' : 'quiet'}`);
    made.id = `${name}-${email.id}`;
    made.ariaLabel = `${label}: ${emailName(order, email)}`;
    return made;
  });
}

/**
 * @param {Order} order
 * @param {Email} email
 */
export function emailCard(order, email) {
  const id = email.id ?? 'unrecorded';
  const steps = order.steps.filter(step => email.id && step.email === email.id);
  const title = link(emailName(order, email), orderUrl(order.orderId, email.id));
  title.id = `title-${id}`;
  const facts = [email.otherRecipient && !email.resendOf && !email.copyOf && `To ${email.otherRecipient}`, email.redirected && email.resentTo && `To ${email.resentTo}`,
    attachmentsOf(email.attachments), (email.secret || email.private) && `${email.secret ? 'Secret' : 'Private'}: only the recipient sees its content`,
    ...logClues(isSupport() ? { messageId: email.messageId } : email)].filter(Boolean).join(' · ');
  const deadLetter = email.deadLetter && element('span', '', element('span', 'support-only', String(email.deadLetter)),
      link(`Open dead letter ${email.deadLetter}`, `dead-letters/#${email.deadLetter}`, 'may-monitor'));
  const card = element('li', 'card email',
      element('div', 'title', element('h2', '', title), badge(email)),
      element('p', 'summary', email.summary, ...email.until ? [' Waiting until ', shortTime(email.until), '.'] : [],
          email.dataExpiredAt ? ` ${dataExpired(email.dataExpiredAt, !order.key && !email.otherRecipient)}.` : '',
          ...email.replacedBy ? [' ', link('See the new email', orderUrl(order.orderId, email.replacedBy), 'successor')] : []),
      element('p', 'soft facts', facts),
      element('div', 'buttons', ...buttons(order, email)),
      plainHistory(steps),
      technicalDetails(`details-${id}`, [
        ['Key', email.key], ['ID', order.key && order.orderId], ['Event ID', email.id], ['State', email.state], ['Dead letter', deadLetter || null],
        ['Waiting for', !isSupport() && order.waits.filter(wait => wait.email === email.id).map(wait => wait.why).join('; ')]], steps));
  card.id = `email-${id}`;
  card.dataset.tone = toneOf(email);
  return card;
}
