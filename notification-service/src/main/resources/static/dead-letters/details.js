// The dialog for one dead letter.
import { Overtaken, confirmAction } from '../confirm.js';
import { announce, byId, definitions, element, link, notify, showProblem } from '../dom.js';
import { causeName, formatTime, inWords, logClues, plural, time } from '../format.js';
import { request } from '../session.js';
import { emailTitle } from '../support/words.js';

export const STATES = { OPEN: 'Open', REPLAYED: 'Replaying', RESOLVED: 'Resolved', DISCARDED: 'Discarded' };

const ACTIONS = {
  SHOW: 'viewed the customer data', REPLAY: 'replayed it', REPLAY_FILTER: 'replayed it', REDRIVE: 'replayed it automatically',
  DISCARD: 'discarded it', DISCARD_FILTER: 'discarded it', CANCEL: 'cancelled a replay', ARRIVED: 'confirmed that it arrived',
};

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
  shown = await request('GET', `/dead-letters/${id}?full=${full}`);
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
  const actions = letter.handled ? { ...ACTIONS, DISCARD: 'marked it as handled', DISCARD_FILTER: 'marked it as handled' } : ACTIONS;
  const entries = [
    ...attempts.map(({ at, number, detail, outcomeUnknown }) => ({
      at, tone: 'bad', text: `Attempt ${number}: ${detail}` + (outcomeUnknown ? '. The provider may have accepted the email.' : '') })),
    ...history.map(({ at, operator, action, job, reason }) => ({
      at, tone: 'act', text: `${operator} ${actions[action] ?? inWords(action)}` + (job ? ` (replay ${job})` : '') + (reason && reason !== DEFAULT_REASON ? `: ${reason}` : '') }))];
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

function showResult({ id, state, detail }, success) {
  closeDetails(id);
  if (state === 'OPEN') notify(`Dead letter ${id} is still open: ${detail}`, true);
  else announce(`Dead letter ${id} ${success}.`);
}

/** Fails if the history has more new changes than the user's `own`, which is the latest. */
async function requireNoColleague(before, own) {
  const { letter, history } = await request('GET', `/dead-letters/${before.letter.id}`).catch(() => before); // the next update reports an outage
  const isNew = ({ at, action }) => !['SHOW', 'REDRIVE'].includes(action) && !before.history.some(known => known.at === at);
  const changes = history.filter(isNew);
  if (changes.length <= own) return;
  closeDetails(letter.id);
  const names = new Set(changes.slice(0, changes.length - own).map(change => change.operator));
  throw new Overtaken(`A colleague (${[...names].join(', ')}) was faster with dead letter ${letter.id}. `
      + `Your request ${own ? 'was carried out afterwards' : 'changed nothing'}. Its state is now “${stateOf(letter)}”.`);
}

/** @param before the details that the user has decided on */
async function change(before, action, body) {
  const letter = await request('POST', `/dead-letters/${before.letter.id}/${action}`, body).catch(async problem => {
    if (problem.status === 409) await requireNoColleague(before, 0);
    throw problem;
  });
  await requireNoColleague(before, 1);
  return letter;
}

byId('letter-replay').addEventListener('click', () => {
  const before = shown;
  const { letter: { id }, obstacle } = before;
  confirmAction({
    title: `Replay dead letter ${id}?`, text: obstacle ? obstacle.explanation : 'The email is queued for sending again.',
    reason: obstacle ? 'required' : null, label: obstacle ? 'Force replay' : 'Replay', danger: Boolean(obstacle),
    run: ({ reason }) => change(before, 'replay', obstacle ? { force: true, reason } : {}),
    done: letter => showResult(letter, 'is queued for sending'),
  });
});

byId('letter-discard').addEventListener('click', () => {
  const before = shown;
  const { id } = before.letter;
  confirmAction({
    title: `Discard dead letter ${id}?`, text: 'The email will not be sent.', reason: 'required', label: 'Discard', danger: true,
    run: ({ reason }) => change(before, 'discard', { reason }),
    done: letter => showResult(letter, 'was discarded'),
  });
});
