// Reconciliation's warnings, and its balance of a chosen period.
import { byId, element, link, messageOf, setContent, typedById } from '../dom.js';
import { formatTime, plural } from '../format.js';
import { refresh } from '../live.js';
import { listUrl } from './route.js';

/**
 * @typedef {object} Reconciliation
 * @property {string} state
 * @property {string} problem
 * @property {Record<string, number>} balance
 * @property {string} coveredFrom
 * @property {{from: string, to: string} | null} gap
 * @property {{open: number, wrongRecipients: {open: number, rows: number}} | null} rejectedReports
 * @property {{enabled: boolean, problem: string | null, waiting: number, oldestWaitingSeconds: number, failed: number} | null} shopOutbox
 */

const form = typedById('period', HTMLFormElement);

const enteredPeriod = () => new URLSearchParams(
    [...new FormData(form)].filter(([, value]) => value).map(([name, value]) => [name, new Date(String(value)).toISOString()]));

// The default period is the last 24 hours, in the browser's time zone.
typedById('period-from', HTMLInputElement).value = new Date(Date.now() - (24 * 60 + new Date().getTimezoneOffset()) * 60000).toISOString().slice(0, 16);
let period = enteredPeriod();

/** @param {Reconciliation} report of all time */
export function showWarnings({ state, problem, balance, gap, rejectedReports, shopOutbox }) {
  const rejected = rejectedReports?.open ?? 0;
  const routine = rejectedReports?.wrongRecipients ?? { open: 0, rows: 0 };
  const failedRows = (shopOutbox?.failed ?? 0) - routine.rows;
  /** @type {[tone: string, text: string | false | null, list?: string][]} */
  const warnings = [
    ['wait', state === 'DISABLED' && problem],
    ['wait', state === 'STARTING' && 'Reconciliation is starting.'],
    ['bad', state === 'FAILING' && `Reconciliation cannot run: ${problem}`],
    ['bad', balance.missing > 0 && `${plural(balance.missing, 'event')} missing.`, listUrl({ state: 'MISSING' })],
    ['bad', gap && `Events from ${formatTime(gap.from)} to ${formatTime(gap.to)} expired before they were reconciled, so emails of that period may be missing.`],
    ['bad', failedRows > 0 && `${plural(failedRows, 'row')} of the shop’s table failed, which caused no email.`],
    [rejected > routine.open ? 'bad' : 'plain', rejected > 0 && `Kabar rejected ${plural(rejected, 'report')} from the shop, which caused no email.`, listUrl({ attention: '1' })]];
  setContent(byId('warnings'), ...warnings.flatMap(([tone, text, list]) => {
    if (!text) return [];
    const item = element('li', 'state', text, ' ', list ? link('See the list', list) : '');
    item.dataset.tone = tone;
    return item;
  }));
}

/** @param {import('../live.js').Get} get */
export async function loadBalance(get) {
  if (!byId('reconciliation').hasAttribute('open')) return;
  try {
    /** @type {Reconciliation} */
    const { state, balance, coveredFrom } = await get('/reconciliation?' + period);
    byId('balance').hidden = state === 'DISABLED';
    for (const cell of byId('balance').querySelectorAll('dd')) cell.textContent = balance[cell.dataset.count ?? ''].toLocaleString();
    byId('coverage').textContent = state === 'DISABLED' ? 'Reconciliation is off.'
        : `Coverage starts ${formatTime(coveredFrom)}.` + (balance.recovered ? ` ${plural(balance.recovered, 'lost event')} recovered automatically.` : '');
  } catch (problem) {
    byId('coverage').textContent = `Failed to load the balance: ${messageOf(problem)}`;
    byId('balance').hidden = true;
  }
}

byId('reconciliation').addEventListener('toggle', refresh);
form.addEventListener('submit', event => {
  event.preventDefault();
  period = enteredPeriod();
  refresh();
});
