// Finds out from an order's history whether a colleague has acted while the user was confirming an action.
import { Overtaken } from '../confirm.js';
import { RequestFailed, accountName, request } from '../session.js';

/** @import { Email, Order, Step } from './types.js' */

const NOTHING_CHANGED = 'Your request changed nothing.';

/**
 * Returns people's new steps on an email and its resends. Without an email, it returns all but the resends that the user's correction has caused.
 * @param {Order} before
 * @param {Order} after
 * @param {Email} [email]
 */
function newSteps(before, after, email) {
  const ids = email && after.emails.filter(each => (each.resendOf ?? each.id) === (email.resendOf ?? email.id)).map(each => each.id);
  const matters = (/** @type {Step} */ step) => ids ? ids.includes(step.email) : step.step !== 'SENT_AGAIN' || !mayBeOwn(step);
  return after.steps.filter(step => step.by && step.plain && matters(step) && !before.steps.some(known => known.by && known.at === step.at));
}

/** A correction has the account's name only masked, if that is an address. @param {Step} step */
const mayBeOwn = ({ by }) => by === accountName() || Boolean(by?.includes('***') && accountName()?.startsWith(by.split('***')[0]));

/**
 * @param {Step[]} steps
 * @param {string} result of the user's own request
 */
function requireNone(steps, result) {
  if (steps.length === 0) return;
  const who = steps.every(step => step.by === accountName()) ? 'Another request of your account' : 'A colleague';
  throw new Overtaken(`${who} was faster: ${steps.map(step => step.plain).join('. ')}. ${result}`);
}

/**
 * Replaces the reason for a rejection if a colleague's action explains it better.
 * @param {Order} order as the user saw it
 * @param {Email | undefined} email
 * @param {unknown} problem
 * @returns {Promise<never>}
 */
export async function explainRejection(order, email, problem) {
  if (problem instanceof RequestFailed && [404, 409, 429].includes(problem.status)) {
    const now = await request('GET', `/orders/${order.orderId}`).catch(() => order); // the rejection is shown instead
    requireNone(newSteps(order, now, email), NOTHING_CHANGED);
  }
  throw problem;
}

/**
 * Returns the result of a request in words, or fails with those words and the actions that have preceded it.
 * @param {Order} order as the user saw it
 * @param {Email | undefined} email
 * @param {Promise<Order>} response
 * @param {(after: Order) => string} inWords
 */
export async function resultOf(order, email, response, inWords) {
  const after = await response.catch(problem => explainRejection(order, email, problem));
  const steps = newSteps(order, after, email);
  if (after.unchanged) requireNone(steps, NOTHING_CHANGED);
  const own = steps.findLastIndex(mayBeOwn);
  const result = inWords(after);
  requireNone(own < 0 ? steps : steps.slice(0, own), result);
  return result;
}
