// The reconciliation balance of a chosen period.
import { byId, element, link, messageOf, typedById } from '../dom.js';
import { formatTime, plural, time } from '../format.js';
import { refresh } from '../live.js';
import { lookupUrl, orderUrl } from './route.js';
import { duration, showState } from './status.js';

/**
 * @typedef {object} Reconciliation
 * @property {string} state
 * @property {string} problem
 * @property {Record<string, number>} balance
 * @property {string} coveredFrom
 * @property {{from: string, to: string} | null} gap
 * @property {{orderId: string, occurredAt: string}[] | null} missingEvents
 * @property {{open: number, reports: Rejection[], wrongRecipients?: {open: number, rows: number}} | null} rejectedReports
 * @property {{problem: string | null, late: boolean, waiting: number, oldestWaitingSeconds: number, failed: number} | null} shopOutbox
 */

/** @typedef {{id: number, kind: string, orderNumber?: string, orderId?: string, reference?: string, lastAt: string, detail: string}} Rejection */

const form = typedById('period', HTMLFormElement);

/**
 * @param {Reconciliation} report
 * @returns {[tone: string, text: string]}
 */
function reconciliationState({ state, problem, balance, coveredFrom, gap, rejectedReports, shopOutbox }) {
  if (state === 'DISABLED') return ['wait', problem];
  if (state === 'FAILING') return ['bad', `Reconciliation cannot run: ${problem}`];
  if (state === 'STARTING') return ['wait', 'Reconciliation is starting.'];
  if (balance.missing > 0) return ['bad', `${plural(balance.missing, 'event')} missing.`];
  if (gap) return ['bad', `Events from ${formatTime(gap.from)} to ${formatTime(gap.to)} expired before they were reconciled, so emails of that period may be missing.`];
  if (shopOutbox?.problem) return ['bad', `The shop’s outbox cannot be checked: ${shopOutbox.problem}`];
  if (shopOutbox?.late) return ['bad', `The shop’s outbox is late: ${plural(shopOutbox.waiting, 'row')} waiting, the oldest for ${duration(shopOutbox.oldestWaitingSeconds * 1000)}.`];
  const routine = rejectedReports?.wrongRecipients ?? { open: 0, rows: 0 };
  if (shopOutbox && shopOutbox.failed > routine.rows) return ['bad', `No event is missing, but ${plural(shopOutbox.failed, 'row')} of the shop’s outbox failed, which caused no email.`];
  if (rejectedReports?.open) return [rejectedReports.open > routine.open ? 'bad' : 'plain', `No event is missing, but Kabar rejected ${plural(rejectedReports.open, 'report')} from the shop, which caused no email.`];
  const recovered = balance.recovered ? `; ${plural(balance.recovered, 'lost event')} recovered automatically` : '';
  return ['good', `Every event is accounted for${recovered}. Coverage starts ${formatTime(coveredFrom)}.`];
}

/** @param {Rejection} rejection */
function rejectionItem({ id, kind, orderNumber, orderId, reference, lastAt, detail }) {
  const order = orderNumber ?? orderId;
  const of = order ? [' of ', link(order, lookupUrl(order))] : kind === 'email' ? [] : [' of an unknown order'];
  return element('li', '', `Rejected report ${id}: the ${kind}`, kind === 'email' && reference ? ` ${reference}` : '', ...of,
      ', ', time(lastAt), `: ${detail}`);
}

const enteredPeriod = () => new URLSearchParams(
    [...new FormData(form)].filter(([, value]) => value).map(([name, value]) => [name, new Date(String(value)).toISOString()]));

// The default period is the last 24 hours, in the browser's time zone.
typedById('period-from', HTMLInputElement).value = new Date(Date.now() - (24 * 60 + new Date().getTimezoneOffset()) * 60000).toISOString().slice(0, 16);
let period = enteredPeriod();

/** @param {import('../live.js').Get} get */
export async function loadBalance(get) {
  try {
    /** @type {Reconciliation} */
    const report = await get('/reconciliation?' + period);
    showState('reconciliation', ...reconciliationState(report));
    byId('balance').hidden = !report.balance || report.state === 'DISABLED';
    for (const cell of byId('balance').querySelectorAll('dd')) cell.textContent = report.balance?.[cell.dataset.count ?? ''].toLocaleString();
    byId('missing').replaceChildren(...(report.missingEvents ?? []).map(event =>
        element('li', '', 'Missing: the event of ', time(event.occurredAt), ' in the history of ', link(event.orderId, orderUrl(event.orderId)))));
    byId('rejected').replaceChildren(...(report.rejectedReports?.reports ?? []).map(rejectionItem));
  } catch (problem) {
    showState('reconciliation', 'bad', `Failed to load the balance: ${messageOf(problem)}`);
    byId('balance').hidden = true;
  }
}

form.addEventListener('submit', event => {
  event.preventDefault();
  period = enteredPeriod();
  refresh();
});
