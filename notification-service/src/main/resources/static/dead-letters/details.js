// The dialog for one dead letter.
import { Warning, confirmAction } from '../confirm.js';
import { announce, byId, definitions, element, link, showProblem } from '../dom.js';
import { causeName, formatTime, logClues, plural, time } from '../format.js';
import { accountName, request } from '../session.js';
import { emailTitle } from '../support/words.js';
import { actionInWords, otherSteps } from './steps.js';

export const STATES = { OPEN: 'Open', REPLAYED: 'Replaying', RESOLVED: 'Resolved', DISCARDED: 'Discarded' };

export const EFFECT_OF_DISCARD = 'This sends nothing, and ends automatic retries. A rejected or bounced email is recorded as handled, and support can usually still send it again.';

/** The server records it for Handled without a reason. */
const DEFAULT_REASON = 'handled';

let shown = null;

export const stateOf = ({ state, handled }) => handled ? 'Handled' : STATES[state];

export const titleOf = ({ orderId, orderNumber, kind, key, standalone, message }) => message || kind === 'message'
    ? emailTitle({ ...message, kind }) : (standalone ? key : orderNumber) ?? orderId;

export const orderLink = letter => letter.orderId ? link(titleOf(letter), '../#' + letter.orderId) : 'Unknown';

export const isUnknown = ({ state, cause, mayHaveArrived }) => mayHaveArrived || (state === 'OPEN' && cause === 'OUTCOME_UNKNOWN');

export function retryOf(letter) {
  if (letter.state !== 'OPEN') return '';
  if (!letter.redrivesItself) return letter.quarantined ? 'No automatic retry; every replay failed' : 'No automatic retry';
  if (!letter.nextRetryAt) return 'Automatic retry when the templates are valid';
  return new Date(letter.nextRetryAt) > Date.now() ? `Automatic retry from ${formatTime(letter.nextRetryAt)}` : 'Automatic retry when the provider recovers';
}

async function loadDetails(id, full) {
  const view = location.hash;
  const details = await request('GET', `/dead-letters/${id}?full=${full}`);
  if (location.hash !== view) return; // the URL may name another dead letter by now
  shown = details;
  showDetails(shown, full);
  if (!byId('letter').open) byId('letter').showModal();
}

export const openDetails = id => loadDetails(id, false).catch(showProblem);

function summaryOf(letter) {
  return definitions([
    ['State', element('span', 'state ' + letter.state, stateOf(letter))],
    ['Cause', `${causeName(letter.cause)}: ${letter.detail}`],
    ['Retry', retryOf(letter)],
    [letter.standalone || letter.message ? 'Email' : 'Order', orderLink(letter)],
    ['Key', letter.key],
    ['Recipient', letter.customer],
    ['Kind', letter.kind],
    ['Mail log', logClues(letter)[0]],
    ['Time of its row', letter.rowAt && time(letter.rowAt)],
    ['First failed', time(letter.firstFailedAt)],
    ['Last failed', time(letter.lastFailedAt)],
    ['Replays', `${letter.replays} manual, ${letter.redrives} automatic`]]);
}

function historyOf({ letter, attempts, history }) {
  const entries = [
    ...attempts.map(({ at, number, detail, outcomeUnknown }) => ({
      at, tone: 'bad', text: `Attempt ${number}: ${detail}` + (outcomeUnknown ? '. The provider may have accepted the email.' : '') })),
    ...history.map(({ at, operator, action, job, reason }) => ({
      at, tone: 'act', text: `${operator} ${actionInWords(letter, action)}` + (job ? ` (replay ${job})` : '') + (reason && reason !== DEFAULT_REASON ? `: ${reason}` : '') }))];
  entries.sort((a, b) => new Date(a.at) - new Date(b.at));
  return element('ol', 'history', ...entries.map(entry => element('li', entry.tone, time(entry.at), entry.text)));
}

function technicalDetailsOf({ letter: { eventId, origin }, payload, payloadBytes, headers }, full) {
  const block = value => element('pre', '', typeof value === 'string' ? value : JSON.stringify(value, null, 2));
  const details = element('details', '', element('summary', '', 'Details'),
      definitions([['Event ID', eventId], ['Kafka record', origin && `${origin.topic}, partition ${origin.partition}, offset ${origin.offset}`]]),
      element('h3', '', full ? 'Event' : 'Event, with customer data masked'),
      block(payload ?? (payloadBytes ? `Unreadable, ${plural(payloadBytes, 'byte')}` : 'Not stored')));
  if (headers) details.append(element('h3', '', 'Headers'), block(headers));
  details.open = full;
  return details;
}

function showDetails(details, full) {
  const { letter, obstacle } = details;
  byId('letter-title').textContent = 'Dead letter ' + letter.id;
  const body = byId('letter-body');
  body.replaceChildren(summaryOf(letter));
  if (letter.state === 'OPEN' && obstacle) body.append(element('p', 'problem', obstacle.explanation));
  if (details.attempts.length + details.history.length > 0) body.append(element('h3', '', 'History'), historyOf(details));
  body.append(technicalDetailsOf(details, full));
  byId('letter-full').hidden = full;
  byId('letter-discard').hidden = letter.state !== 'OPEN';
  byId('letter-replay').hidden = !['OPEN', 'REPLAYED'].includes(letter.state) || Boolean(obstacle && !obstacle.yieldsToForce);
  byId('letter-replay').textContent = obstacle ? 'Force replay…' : 'Replay…';
  byId('letter-replay').className = obstacle || isUnknown(letter) || ['REJECTED', 'BOUNCED'].includes(letter.cause) ? '' : 'main';
}

byId('letter-close').addEventListener('click', () => byId('letter').close());

byId('letter-full').addEventListener('click', () => loadDetails(shown.letter.id, true).catch(problem => {
  byId('letter').close(); // it would cover the notice
  showProblem(problem);
}));

/** Closes the details, unless the user has opened those of another dead letter during the request. */
const closeDetails = id => shown.letter.id === id && byId('letter').close();

/**
 * Returns what the request has changed in words, or fails with those words and the other steps.
 * @param before the details that the user has decided on
 */
async function change(before, action, body) {
  const { id } = before.letter;
  const reread = () => request('GET', `/dead-letters/${id}`).catch(() => before); // the next update reports an outage
  const { state, detail } = await request('POST', `/dead-letters/${id}/${action}`, body).catch(async problem => {
    const others = problem.status === 409 && otherSteps(before, await reread(), accountName());
    if (!others) throw problem;
    closeDetails(id);
    throw new Warning(`This request changed nothing for dead letter ${id}. ${others}`);
  });
  const after = await reread();
  closeDetails(id);
  const success = action === 'replay' ? 'was queued for sending' : after.letter.handled ? 'was marked as handled' : 'was discarded';
  const result = state === 'OPEN' ? `Dead letter ${id} is still open: ${detail}` : `Dead letter ${id} ${success}.`;
  const others = otherSteps(before, after, accountName(), action.toUpperCase());
  if (others || state === 'OPEN') throw new Warning(`${result} ${others}`.trim());
  return result;
}

byId('letter-replay').addEventListener('click', () => {
  const before = shown;
  const { letter: { id }, obstacle } = before;
  confirmAction({
    title: `Replay dead letter ${id}?`, text: obstacle ? obstacle.explanation : 'The email is queued for sending again.',
    reason: obstacle ? 'required' : null, label: obstacle ? 'Force replay' : 'Replay', danger: Boolean(obstacle),
    run: ({ reason }) => change(before, 'replay', obstacle ? { force: true, reason } : {}),
    done: announce,
  });
});

byId('letter-discard').addEventListener('click', () => {
  const before = shown;
  const { id } = before.letter;
  confirmAction({
    title: `Discard dead letter ${id}?`, text: EFFECT_OF_DISCARD, reason: 'required', label: 'Discard', danger: true,
    run: ({ reason }) => change(before, 'discard', { reason }),
    done: announce,
  });
});
