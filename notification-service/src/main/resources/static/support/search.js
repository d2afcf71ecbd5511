// Searches while the user types, and resolves links to an order number, key or ID.
import { byId, element, link, messageOf, setChildren, setContent, typedById } from '../dom.js';
import { UUID, plural } from '../format.js';
import { read } from '../live.js';
import { RequestFailed } from '../session.js';
import { rejectedReport } from './report.js';
import { NO_FILTER, currentRoute, goToList, hideSearchText, orderUrl } from './route.js';
import { emailTitle, entry } from './words.js';

/** @import { Match, SearchResult } from './types.js' */

const DEBOUNCE_MILLIS = 250;

const input = typedById('query', HTMLInputElement);

let typing = 0;
let latestSearch = 0;

/**
 * Returns the one match that the text names in full, unless its page would hide a rejected email. An order with exactly this number takes precedence.
 * @param {SearchResult} result
 * @param {string} text
 */
function exactMatch({ matches, rejectedReports }, text) {
  const exact = matches.filter(match => match.exact);
  const alone = exact.length === 1 && !rejectedReports.some(report => report.kind === 'email' || exact[0].matchedBy === 'ADDRESS');
  return alone ? exact[0] : exact.find(match => !match.key && match.orderNumber === text);
}

/** @param {Match} match */
function matchItem(match, otherDomain = false) {
  const { id, orderNumber, kind, key, reference, recipient, at, matchedBy, latest, mostUrgent, pruned } = match;
  const title = key ? emailTitle({ ...latest, kind, key }) : `Order ${orderNumber ?? id}`;
  const email = latest ?? mostUrgent;
  const address = email ? email.recipient : recipient; // the badge is about this address, which may not be the order's
  const facts = [latest?.ccOrBcc && 'Cc or Bcc', email?.resend ? `Sent again to ${address ?? 'its recipient'}` : address,
    mostUrgent && emailTitle(mostUrgent) + (mostUrgent.copy ? ' (shop’s copy)' : ''), key && orderNumber && `Order ${orderNumber}`, reference && `Reference ${reference}`,
    !key && mostUrgent === null && (pruned ? 'No longer recorded whether an email was sent' : 'No email recorded'),
    matchedBy === 'TRACKING_NUMBER' && 'found by tracking number', matchedBy === 'KEY' && latest?.message && 'found by key',
    otherDomain && address !== recipient && `found by ${recipient}`, otherDomain && 'possibly another person’s'];
  const opener = Object.assign(link(title, orderUrl(id, email?.id)), { id: `match-${id}` });
  return entry(JSON.stringify([match, otherDomain]), opener, element('div', 'soft', facts.filter(Boolean).join(' · ')), latest?.at ?? at, email);
}

/**
 * @param {SearchResult} result
 * @param {string} text
 */
function outcomeOf({ matches, rejectedReports, otherDomains, partialAddresses }, text) {
  const rejection = rejectedReports.length > 0 && 'Kabar rejected the shop’s request, so no email was sent.';
  if (otherDomains.length) {
    const beginning = rejection ? `${rejection} The other results` : `Kabar has no email for “${text}”. These`;
    return `${beginning} have the same name at another domain: a typing mistake, or another person. Check with the customer.`;
  }
  const open = rejectedReports.length + matches.filter(match => (match.latest ?? match.mostUrgent)?.needsAttention).length;
  if (matches.length > 0) return plural(matches.length + rejectedReports.length, 'result') + (open > 0 ? `, ${open} needing attention` : '');
  if (rejection) return rejection;
  return `Nothing matches “${text}”. Try the beginning of the order number, or ${partialAddresses ? 'the first three or more characters of the' : 'the whole'} address.`;
}

/** @param {SearchResult} result */
const isCutOff = ({ more, moreOtherDomains, moreRejectedReports }) => more || moreOtherDomains || moreRejectedReports;

/** @param {SearchResult} result */
const mayMissRejections = ({ matches, rejectedReports }) =>
    rejectedReports.length === 0 && (matches.length === 0 || matches.some(match => match.matchedBy === 'ADDRESS' && !match.exact));

/**
 * @param {import('../dom.js').Content[]} outcome
 * @param {HTMLElement[]} items
 */
function showOutcome(outcome, items = []) {
  setContent(byId('search-status'), ...outcome);
  setChildren(byId('matches'), items);
}

/** @param {unknown} problem */
const showFailure = problem => showOutcome([`The search failed: ${messageOf(problem)}`]);

/**
 * Shows the results, unless the user starts another search meanwhile.
 * @param {string} text
 * @param {import('../live.js').Get} get
 */
export async function loadSearch(text, get) {
  if (/^#*$/.test(text)) return void showOutcome(text ? ['Type the order number.'] : []);
  const search = latestSearch;
  /** @type {SearchResult | void} */
  const result = await get('/search?' + new URLSearchParams({ q: text })).catch(problem => {
    if (!(problem instanceof RequestFailed && problem.status === 400)) throw problem;
    if (search === latestSearch) showFailure(problem);
  });
  if (!result || search !== latestSearch) return;
  if (result.matches.some(match => match.matchedBy === 'ADDRESS')) hideSearchText();
  const hint = mayMissRejections(result) ? element('span', 'hint', 'A request that Kabar has rejected is found only by its whole address or order number.') : '';
  const cutOff = isCutOff(result) ? element('span', 'hint', 'More may match. Type more to narrow the search.') : '';
  showOutcome([outcomeOf(result, text), cutOff, hint, element('strong', 'on-its-way', 'A recent email may still be on its way from the shop to Kabar. It appears here when the delay is over.')],
      [...result.matches.map(match => matchItem(match)), ...result.rejectedReports.map(report => rejectedReport(report, () => showSearch(input.value.trim()))),
        ...result.otherDomains.map(match => matchItem(match, true))]);
  return result;
}

/** @param {string} text an empty one ends the search */
export async function showSearch(text) {
  const search = ++latestSearch;
  clearTimeout(typing);
  if (input.value.trim() !== text) input.value = text;
  try {
    return await loadSearch(text, read);
  } catch (problem) {
    if (search === latestSearch) showFailure(problem);
  }
}

/**
 * Replaces a link such as #INV-1 with the order's URL, or else with a search.
 * @param {string} text
 */
export async function lookUp(text) {
  const fragment = location.hash;
  const result = await showSearch(text);
  if (location.hash !== fragment) return;
  const id = (result && exactMatch(result, text))?.id ?? (UUID.test(text) && text); // a history is available without order-service
  if (id) location.replace(orderUrl(id));
  else goToList({ ...NO_FILTER, q: text }, true);
}

/** One search is one entry of the browser's history, however often its text changes. */
function searchTypedText() {
  const route = currentRoute();
  const q = input.value.trim();
  if (route.view === 'list' && q !== route.filter.q) goToList({ ...route.filter, q }, Boolean(route.filter.q));
}

input.addEventListener('input', () => {
  clearTimeout(typing);
  typing = setTimeout(searchTypedText, DEBOUNCE_MILLIS);
});

byId('search').addEventListener('submit', async event => {
  event.preventDefault();
  searchTypedText();
  const text = input.value.trim();
  const result = await showSearch(text);
  if (!result || currentRoute().view !== 'list') return;
  const match = exactMatch(result, text);
  if (match) location.assign(orderUrl(match.id));
});
