// Words the result of an action from the order before and after it. A notice states what has happened, and predicts nothing.
import { NOTHING_CHANGED, markOwn, plural } from '../format.js';
import { corrections, emailName } from './words.js';

/** @import { Email, Order, Step } from './types.js' */
/** @typedef {{before: Order, after: Order, account: string | null}} Change `before` is what the user saw */
/** @typedef {{text: string, warning: boolean}} Notice */

const CORRECTED = 'ADDRESS_CORRECTED';

/** @param {Email} email */
const originalOf = email => email.resendOf ?? email.id;

/**
 * @param {Order} order
 * @param {Email} email
 */
const followsOrder = (order, email) => !order.key && !email.otherRecipient && !email.copyOf && !email.redirected;

/**
 * A correction has the account's name only masked, if that is an address.
 * @param {Step} step
 * @param {Change} change
 */
const mayBeOwn = ({ by }, { account }) => by === account || Boolean(by?.includes('***') && account?.startsWith(by.split('***')[0]));

/**
 * Returns the new steps of people and the shop's new corrections, but not the step of this request. It may be any of them, because
 * others can act before the response is read.
 * @param {Change} change
 * @param {string[]} own the codes that this request's step can have
 * @param {(step: Step) => boolean} matters
 */
function otherSteps(change, own, matters) {
  const steps = change.after.steps.filter(step => (step.by || step.step === CORRECTED) && step.plain && matters(step)
      && !change.before.steps.some(known => known.step === step.step && known.at === step.at));
  const ownStep = steps.findLast(step => own.includes(step.step) && mayBeOwn(step, change));
  return steps.filter(step => step !== ownStep);
}

/**
 * The other steps of an email, of its resends and of its address.
 * @param {Change} change
 * @param {Email} email
 * @param {string[]} own
 */
function stepsOfEmail(change, email, own) {
  const ids = change.after.emails.filter(each => originalOf(each) === originalOf(email)).map(each => each.id);
  return otherSteps(change, own, step => step.email ? ids.includes(step.email) : !email.otherRecipient && !email.copyOf);
}

/**
 * @param {Step} step
 * @param {Change} change
 */
const isOwnResend = (step, change) => step.step === 'SENT_AGAIN' && step.by === change.account;

/** The steps beside a correction, which causes resends of its own. @param {Change} change */
const stepsOfOrder = change => otherSteps(change, [CORRECTED], step => !isOwnResend(step, change));

/**
 * @param {Change} change
 * @param {Step[]} others
 * @param {(string | false | undefined)[]} sentences
 * @returns {Notice}
 */
function notice({ account }, others, sentences, warning = false) {
  const steps = others.map(({ plain, by }) => markOwn(plain ?? '', by === account));
  return { text: [...sentences, steps.length > 0 && `Other steps: ${steps.join('; ')}.`].filter(Boolean).join(' '), warning: warning || steps.length > 0 };
}

/**
 * Is a warning only if other steps may explain the rejection.
 * @param {Change} change
 * @param {Email | undefined} email
 * @param {string} reason the server's, which says so if a correction stands although its resends were rejected
 */
export function rejectionNotice(change, email, reason) {
  if (!email) return notice(change, stepsOfOrder(change), [reason]);
  const steps = stepsOfEmail(change, email, []);
  return notice(change, steps.some(step => step.email) ? steps : [], [NOTHING_CHANGED]);
}

/**
 * @param {Change} change
 * @param {Email} email
 * @param {'ARRIVED' | 'OPERATED'} own the code of this request's step
 * @param {string} result
 */
export function closingNotice(change, email, own, result) {
  if (!change.after.unchanged) return notice(change, stepsOfEmail(change, email, [own]), [result]);
  const steps = stepsOfEmail(change, email, []);
  return notice(change, steps, [NOTHING_CHANGED, steps.length === 0 && 'The email was already recorded as sent or handled.']);
}

/**
 * Names only a one-off address, because any other can be corrected until the email is sent.
 * @param {Change} change
 * @param {Email} email
 * @param {{key: string, to?: string}} request
 */
export function resendNotice(change, email, { key, to }) {
  const resend = change.after.emails.find(each => each.id === key); // a replay has none
  const recipient = followsOrder(change.before, resend ?? email) ? 'the customer’s address' : to ?? 'its recipient';
  return notice(change, stepsOfEmail(change, email, [resend ? 'SENT_AGAIN' : 'OPERATED']), [`Kabar queued the email to be sent again to ${recipient}.`]);
}

/**
 * The originals of the customer's emails of which no copy was sent, may have arrived or is on its way.
 * @param {Order} order
 */
function missingEmails(order) {
  const mayReach = (/** @type {Email} */ email) => email.situation === 'WAITING' || email.mayHaveArrived || ['SENT', 'DELIVERED', 'PRUNED'].includes(email.state);
  return order.emails.filter(email => !email.resendOf && followsOrder(order, email)
      && !order.emails.some(each => originalOf(each) === email.id && mayReach(each)));
}

/**
 * A resend that the correction has caused was claimed after it, so its call is no reason for doubt.
 * @param {Change} change
 * @param {Email} email
 */
function mayHaveReachedOldAddress(change, email) {
  if (email.duringCorrection || (email.beforeCorrection && ['SENT', 'DELIVERED'].includes(email.state))) return true;
  const caused = !change.before.emails.some(known => known.id === email.id) && change.after.steps.some(step => step.email === email.id && isOwnResend(step, change));
  return !caused && (email.mayHaveArrived || email.state === 'SENDING');
}

/** An email that waited before the request may have been sent by the time of the response. @param {Change} change */
function isAnyOnItsWay({ before, after }) {
  return [...before.emails, ...after.emails].some(email => followsOrder(before, email)
      && (email.situation === 'WAITING' || Boolean(email.resendOf && !before.emails.some(known => known.id === email.id))));
}

/**
 * Fails if the order already had this address and nothing has followed, so that the user can enter another.
 * @param {Change} change
 * @param {string | undefined} to
 */
export function correctionNotice(change, to) {
  const { before, after } = change;
  const { resent, addressReplaced } = after;
  if (addressReplaced === undefined) return notice(change, [], [`Kabar accepted the address ${to}, but could not read the order afterwards. Check its emails.`], true);
  const others = stepsOfOrder(change);
  const corrected = addressReplaced || corrections(after) > corrections(before);
  if (!corrected && others.length === 0 && (!resent || after.emails.length === before.emails.length)) {
    if (before.steps.some(step => step.step === 'REPORT_REJECTED')) return notice(change, [], ['The address is confirmed. The shop or an operator must now repeat the rejected request.']);
    throw new Error('The order already has this address, so this request sent nothing. Check it with the customer. If it is right, choose “Send again” beside the email. If that button is missing, ask an operator.');
  }
  const missing = missingEmails(after).map(email => emailName(after, email));
  return notice(change, others, [
    corrected ? `The address was corrected to ${to}${addressReplaced ? ', but another change replaced it. Check which address is right' : ''}.` : 'The order already had this address.',
    resent ? `Kabar queued ${plural(resent, 'email')} to be sent again to the customer’s address.` : !isAnyOnItsWay(change) && 'No email was sent again.',
    corrected && after.emails.some(email => followsOrder(after, email) && mayHaveReachedOldAddress(change, email)) && 'An email may already have reached the old address.',
    missing.length > 0 && `${missing.length === 1 ? 'This email has' : 'These emails have'} still not reached the customer: ${missing.join(', ')}.`,
  ], addressReplaced || missing.length > 0);
}
