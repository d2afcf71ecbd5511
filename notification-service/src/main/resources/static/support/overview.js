// The overview for operators and readers: the state of sending, and the open dead letters.
import { byId, element } from '../dom.js';
import { causeName } from '../format.js';
import { isSupport } from '../session.js';
import { loadBalance } from './balance.js';
import { showChart } from './chart.js';
import { duration } from './status.js';

/**
 * @typedef {object} Provider
 * @property {string | null} lastFailure
 * @property {{name: string, active: boolean} | null} fallback
 * @property {number} waiting
 * @property {number} oldestMillis
 */

/** @param {Provider} provider */
function showProvider(provider) {
  byId('fallback').textContent = provider.fallback?.active
      ? `Emails go to the fallback provider ${provider.fallback.name}. The primary provider’s last failure: ${provider.lastFailure ?? 'not recorded'}` : '';
  byId('waiting').textContent = provider.waiting.toLocaleString();
  byId('oldest').textContent = provider.waiting ? duration(provider.oldestMillis) : '–';
}

/** @param {Record<string, Record<string, number>>} causes counts by cause and state */
function showDeadLetterCounts(causes) {
  const open = Object.entries(causes).map(([cause, states]) => ({ cause, count: states.OPEN ?? 0 })).filter(({ count }) => count > 0);
  byId('open').textContent = open.reduce((sum, { count }) => sum + count, 0).toLocaleString();
  byId('causes').replaceChildren(...open.map(({ cause, count }) =>
      element('li', '', element('span', '', causeName(cause)), element('strong', '', count.toLocaleString()))));
  if (open.length === 0) byId('causes').append(element('li', 'soft', 'None.'));
}

/** @param {import('../live.js').Get} get */
export async function loadOverview(get) {
  if (isSupport()) return;
  await Promise.all([
    loadBalance(get), get('/provider').then(showProvider), get('/sent').then(showChart), get('/dead-letters/causes').then(showDeadLetterCounts)]);
}
