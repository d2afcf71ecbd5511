// The overview for operators and readers: loads the figures of each stage.
import { byId } from '../dom.js';
import { latestFlow } from '../flow.js';
import { isSupport } from '../session.js';
import { loadBalance, showWarnings } from './balance.js';
import { showChart } from './chart.js';
import { showRefused } from './refused.js';
import { markStages, showCount, showWaiting } from './stages.js';

/**
 * @typedef {object} Provider
 * @property {string | null} reason
 * @property {string | null} lastFailure
 * @property {number} refused
 * @property {{name: string, active: boolean} | null} fallback
 * @property {{emails: number, oldestMillis: number}} pending
 */

/** @type {'inbox' | 'provider' | undefined} */
let suspendedAt;

/** In the last hour. @type {number | undefined} */
let sent;

/** @param {string} code */
const isCause = code => latestFlow.causes.some(cause => cause.code === code);

function showDelay() {
  // Below the mark, the number of sent emails would read as that of the waiting ones.
  if (markStages(suspendedAt).includes('provider')) showCount('provider', suspendedAt ? 'Stopped' : 'Delayed', suspendedAt ? 'accepts no emails' : 'emails wait for it');
  else showCount('provider', sent, 'sent in the last hour');
}

/** @param {import('./balance.js').Reconciliation} report of all time */
function showArrivals(report) {
  const { state, balance, shopOutbox: table } = report;
  if (!table || table.problem) showCount('table', undefined);
  else if (table.enabled) showWaiting('table', table.waiting, table.oldestWaitingSeconds * 1000);
  else showCount('table', 'Not used');
  // Without Kafka, reconciliation can fail after it has counted. The flow has this state or these causes only while the counts are current.
  const counted = (state === 'FAILING' && latestFlow.state === 'FLOWING') || ['OUTBOX_LATE', 'KAFKA_UNAVAILABLE', 'EVENTS_UNREAD'].some(isCause);
  const current = table && (state === 'OK' || counted);
  showWaiting('outbox', current ? balance.unpublished : undefined);
  if (isCause('KAFKA_UNAVAILABLE')) showCount('kafka', 'Offline', 'does not respond');
  else showWaiting('kafka', current ? balance.unread : undefined);
  showWarnings(report);
}

/** @param {Provider} provider */
function showInbox({ reason, lastFailure, fallback, pending, refused }) {
  showRefused(refused);
  showWaiting('inbox', pending.emails, pending.oldestMillis);
  suspendedAt = reason === 'MANUAL' ? 'inbox' : reason ? 'provider' : undefined; // the provider is not at fault for a pause
  showDelay();
  byId('fallback').textContent = fallback?.active
      ? `Emails go to the fallback provider ${fallback.name}. The primary provider’s last failure: ${lastFailure ?? 'not recorded'}` : '';
}

/** @param {Parameters<typeof showChart>[0]} minutes */
function showSent(minutes) {
  sent = minutes.reduce((sum, minute) => sum + minute.emails, 0);
  showDelay();
  showChart(minutes);
}

/** @param {string[]} stages those whose counts a failed request has left unknown */
const unknown = (...stages) => (/** @type {unknown} */ problem) => {
  for (const stage of stages) showCount(stage, undefined);
  if (stages.includes('provider')) sent = undefined;
  throw problem;
};

/** @param {import('../live.js').Get} get */
export async function loadOverview(get) {
  if (isSupport()) return;
  await Promise.all([
    get('/reconciliation').then(showArrivals).catch(unknown('table', 'outbox', 'kafka')),
    get('/provider').then(showInbox).catch(unknown('inbox')),
    get('/sent').then(showSent).catch(unknown('provider')),
    get('/emails/attention').then(({ emails }) => showCount('dead', emails, 'waiting for a person')).catch(unknown('dead')),
    loadBalance(get)]);
}

addEventListener('flow', showDelay);
