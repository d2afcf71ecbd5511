// Ends an action with a warning if its order has other new steps, such as a colleague's.
import { Warning } from '../confirm.js';
import { RequestFailed, accountName, request } from '../session.js';
import { rejectionNotice } from './notices.js';

/** @import { Change, Notice } from './notices.js' */
/** @import { Email, Order } from './types.js' */

/**
 * Replaces the reason for a rejection if other steps explain it better.
 * @param {Order} before as the user saw it
 * @param {Email | undefined} email
 * @param {unknown} problem
 * @returns {Promise<never>}
 */
export async function explainRejection(before, email, problem) {
  if (problem instanceof RequestFailed && [404, 409, 429].includes(problem.status)) {
    const after = await request('GET', `/orders/${before.orderId}`).catch(() => before); // the rejection is shown instead
    const { text, warning } = rejectionNotice({ before, after, account: accountName() }, email, problem.message);
    if (warning) throw new Warning(text);
  }
  throw problem;
}

/**
 * Returns the result of a request in words, or fails with those words if they are a warning.
 * @param {Order} before as the user saw it
 * @param {Email | undefined} email
 * @param {Promise<Order>} response
 * @param {(change: Change) => Notice} noticeOf
 */
export async function resultOf(before, email, response, noticeOf) {
  const after = await response.catch(problem => explainRejection(before, email, problem));
  const { text, warning } = noticeOf({ before, after, account: accountName() });
  if (warning) throw new Warning(text);
  return text;
}
