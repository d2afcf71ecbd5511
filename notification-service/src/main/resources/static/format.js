// Formats constants, counts and times in the browser's locale and time zone.
import { element } from './dom.js';

/** @type {Record<string, string>} */
export const CAUSES = {
  PROVIDER_UNAVAILABLE: 'Provider unavailable',
  REJECTED: 'Rejected',
  CREDENTIALS_REFUSED: 'Account rejected',
  POISON: 'Unreadable event',
  OUTCOME_UNKNOWN: 'Outcome unknown',
  BOUNCED: 'Bounced',
  NOT_SENT_BY_PROVIDER: 'Not delivered',
  WITHDRAWN: 'Discarded while waiting',
  UNEXPECTED: 'Template or other error',
};
export const UUID = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;

/** @param {string} constant */
export const inWords = constant => constant.toLowerCase().replaceAll('_', ' ');

/** @param {string} text */
export const capitalized = text => text.charAt(0).toUpperCase() + text.slice(1);

/** @param {string} cause */
export const causeName = cause => CAUSES[cause] ?? capitalized(inWords(cause));

/**
 * @param {number} count
 * @param {string} thing
 */
export const plural = (count, thing) => `${count.toLocaleString()} ${thing}${count === 1 ? '' : 's'}`;

export const NOTHING_CHANGED = 'This request changed nothing.';

/**
 * A step of the user's account may be an earlier request whose response was lost, or that of a colleague who shares the account.
 * @param {string} text ends with the name of the step's author
 * @param {boolean} isOwn
 */
export const markOwn = (text, isOwn) => isOwn ? `${text} (your account)` : text;

/** Rounds down, as the server’s sentences do. @param {number} millis */
export function duration(millis) {
  if (millis < 60000) return `${Math.floor(millis / 1000)} s`;
  return millis < 7200000 ? `${Math.floor(millis / 60000)} min` : `${Math.floor(millis / 3600000)} h`;
}

const dateTime = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium', timeStyle: 'medium' });

/** @param {string} at */
export const formatTime = at => dateTime.format(new Date(at));

const day = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium' });

/**
 * @param {string} at
 * @param {boolean} isCustomer
 */
export const dataExpired = (at, isCustomer) => `The ${isCustomer ? 'customer' : 'recipient'}’s data expired on ${day.format(new Date(at))}`;

/** What to search the provider's log for. @param {{messageId?: string | null, rowAt?: string | null}} email */
export const logClues = ({ messageId, rowAt }) => [
  messageId && `Search the mail log for Message-ID ${messageId} together with the recipient, because all recipients of a message share it`,
  rowAt && `Row of ${formatTime(rowAt)}`];

/** @param {string} at */
export function time(at, text = formatTime(at)) {
  const made = element('time', '', text);
  made.dateTime = made.title = at;
  return made;
}

/** @type {Intl.DateTimeFormatOptions} */
const SHORT = { month: 'short', day: 'numeric', hour: 'numeric', minute: '2-digit' };
const thisYear = new Intl.DateTimeFormat(undefined, SHORT);
const otherYear = new Intl.DateTimeFormat(undefined, { ...SHORT, year: 'numeric' });

/** @param {string} at */
export function shortTime(at) {
  const date = new Date(at);
  return time(at, (date.getFullYear() === new Date().getFullYear() ? thisYear : otherYear).format(date));
}
