// An email or other report that Kabar did not accept from the shop.
import { button, element, link } from '../dom.js';
import { markReportHandled } from './actions.js';
import { lookupUrl } from './route.js';
import { entry, kindName } from './words.js';

/**
 * @param {import('./types.js').RejectedReport} report
 * @param {() => unknown} handled called after it was deleted
 */
export function rejectedReport({ id, kind, orderNumber, orderId, reference, emailReference, at, summary, detail, canBeHandled }, handled) {
  const order = orderNumber ?? orderId ?? emailReference;
  const title = [kind === 'email' && kindName(reference?.split('/')[0] || kind), order].filter(Boolean).join(' · ');
  const action = button('Handled', () => markReportHandled(id, title, handled), 'handled may-assist main');
  action.ariaLabel = `Handled: ${title}`;
  const unnamed = canBeHandled && !order ? ' Kabar cannot show whose email this is. Look in the shop for what happened at this time, or ask an operator.' : '';
  return entry(order ? link(title, lookupUrl(order)) : element('strong', '', title || 'No order'),
      element('div', '', summary, unnamed, element('details', 'technical', element('summary', '', 'Details'), detail), canBeHandled ? action : ''),
      at, { label: 'Rejected', situation: 'FAILED', needsAttention: true });
}
