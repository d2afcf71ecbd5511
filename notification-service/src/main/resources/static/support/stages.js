// The way of an email: what waits at each stage, and which stage causes a delay.
import { byId, element, setContent } from '../dom.js';
import { latestFlow } from '../flow.js';
import { capitalized, duration } from '../format.js';

/** @import { Cause } from '../flow.js' */

/** The stage of each cause. A check that has failed blames none. @type {Record<string, string>} */
const STAGES = {
  SHOP_OUTBOX_UNREADABLE: 'table', SHOP_OUTBOX_LATE: 'table',
  OUTBOX_LATE: 'outbox',
  KAFKA_UNAVAILABLE: 'kafka', EVENTS_UNREAD: 'kafka', EVENTS_MISSING: 'kafka', LISTENER_FAILING: 'kafka',
  LEDGER_NOT_VERIFIED: 'inbox', EMAILS_LATE: 'inbox', SEND_LOOP_FAILING: 'inbox',
};

/**
 * @param {string} stage
 * @param {number | string | undefined} count undefined if Kabar cannot see it
 */
export function showCount(stage, count, unit = '') {
  const card = byId(`stage-${stage}`);
  card.classList.toggle('idle', typeof count !== 'number' || count === 0);
  setContent(card.querySelector('.count'), count?.toLocaleString() ?? 'Unknown');
  setContent(card.querySelector('.unit'), count === undefined ? '' : unit);
}

/**
 * @param {string} stage
 * @param {number | undefined} count
 */
export const showWaiting = (stage, count, oldestMillis = 0) =>
    showCount(stage, count, count && oldestMillis >= 1000 ? `waiting, oldest ${duration(oldestMillis)}` : 'waiting');

/** @param {string} text its commands are in backticks */
const paragraph = text => element('p', '', ...text.split('`').map((part, index) => index % 2 ? element('code', '', part) : part));

/** @param {Cause} cause */
const causeItem = ({ problem, detail, fix }) =>
    element('li', 'card attention', element('strong', '', problem), element('p', '', capitalized(detail)), paragraph(fix));

/** Returns the marked stages. @param {string} [suspendedAt] the stage at which sending is suspended now, which is newer than the flow */
export function markStages(suspendedAt) {
  const { state, causes } = latestFlow;
  const delayed = causes.map(({ code, atProvider }) => code === 'SENDING_SUSPENDED' ? suspendedAt : atProvider ? 'provider' : STAGES[code ?? '']);
  for (const stage of new Set([...Object.values(STAGES), 'provider'])) {
    setContent(byId(`stage-${stage}`).querySelector('.mark'), delayed.includes(stage) ? 'Held up here' : '');
  }
  byId('causes').dataset.tone = state === 'DELAYED' ? 'bad' : 'wait';
  setContent(byId('causes'), ...causes.map(causeItem));
  return delayed;
}
