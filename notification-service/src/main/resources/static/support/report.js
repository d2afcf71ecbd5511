// An email or other report that Kabar did not accept from the shop.
import { button, element, link } from '../dom.js';
import { markReportHandled, reveal } from './actions.js';
import { lookupUrl } from './route.js';
import { entry, kindName } from './words.js';

const UNNAMED = 'Kabar cannot show whose email this is. Look in the shop for what happened at this time, or ask an operator.';

/**
 * @param {import('./types.js').RejectedReport} report
 * @param {() => unknown} handled called after it was deleted
 */
export function rejectedReport({ id, kind, orderNumber, orderId, reference, emailReference, at, summary, detail, canBeHandled }, handled) {
  const order = orderNumber ?? orderId ?? emailReference;
  const title = [kind === 'email' && kindName(reference?.split('/')[0] || kind), order].filter(Boolean).join(' · ');
  const action = button('Handled', () => markReportHandled(id, title, handled), 'handled quiet');
  action.ariaLabel = `Handled: ${title}`;
  const unavailable = order ? 'Kabar does not have the address. Look it up in the shop.' : UNNAMED;
  const recipient = Object.assign(element('p', 'recipient', element('span', 'not-operator may-monitor', canBeHandled && !order ? UNNAMED : '')), { role: 'status' });
  const show = button('Show address', () => reveal(`/rejected-reports/${id}/recipient`,
      ({ to }) => recipient.replaceChildren(to ? element('strong', '', 'To ', element('bdi', '', to)) : unavailable)), 'show-address quiet');
  show.ariaLabel = `Show address: ${title}`;
  return entry(`${id} ${at}`, order ? link(title, lookupUrl(order)) : element('strong', '', title || 'No order'),
      element('div', '', recipient, summary, element('details', 'technical may-monitor', element('summary', '', 'Details'), detail),
          canBeHandled ? element('div', 'buttons may-assist', show, action) : ''),
      at, { label: 'Rejected', situation: 'FAILED', needsAttention: true });
}
