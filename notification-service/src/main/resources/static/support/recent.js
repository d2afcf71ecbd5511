// The list of recent emails: its filter, its pages and when it may move.
import { byId, messageOf, setChildren, typedById } from '../dom.js';
import { plural } from '../format.js';
import { refresh } from '../live.js';
import { dayName, showDays } from './days.js';
import { showRefused } from './refused.js';
import { rejectedReport } from './report.js';
import { NO_FILTER, goToList, listUrl } from './route.js';
import { showRows, updateRows } from './rows.js';
import { kindName } from './words.js';

/** @import { Get } from '../live.js' */
/** @import { Filter } from './route.js' */
/** @import { EmailPage } from './types.js' */

const PAGE_SIZE = 50;
const POINTER_REST_MILLIS = 2000;

/** @type {Record<string, number>} */
const PERIOD_HOURS = { hour: 1, day: 24 };

/** Calendar days, as in the chart. @type {Record<string, string>} */
const PERIOD_DAYS = { week: '7', month: '30' };

const state = typedById('filter-state', HTMLSelectElement);
const kind = typedById('filter-kind', HTMLSelectElement);
const period = typedById('filter-period', HTMLSelectElement);

let filter = NO_FILTER;
let latestRequest = 0;
let pointerMovedAt = 0;

/** Whether the user waits for the list. A background request can replace theirs. */
let awaited = false;

/** The rejected reports that are shown, as JSON; null until the filter's first page has loaded. @type {string | null} */
let shownReports = null;

/** @param {string[]} kinds */
function offerKinds(kinds) {
  const offered = [...kind.options].map(option => option.value);
  for (const each of new Set(kinds)) if (!offered.includes(each)) kind.add(new Option(kindName(each), each));
}

/** @param {Filter} wanted */
export function openRecent(wanted) {
  if (listUrl(wanted) !== listUrl(filter)) {
    shownReports = null;
    byId('recent').setAttribute('aria-busy', 'true');
  }
  if (wanted.after !== filter.after) byId('list-title').focus();
  filter = wanted;
  offerKinds([filter.kind]);
  state.value = filter.state;
  kind.value = filter.kind;
  if (filter.period.includes('/')) Object.assign(byId('filter-day'), { value: filter.period, text: dayName(filter.period), hidden: false });
  period.value = filter.period;
  showDays(filter.period);
  byId('days-scope').hidden = !(filter.kind || filter.state || PERIOD_HOURS[filter.period]);
  byId('tab-all').ariaCurrent = filter.attention ? null : 'page';
  byId('tab-attention').ariaCurrent = filter.attention ? 'page' : null;
}

/**
 * A failed email that Kabar will retry is shown as "Waiting", and is selected as such.
 * @returns {Record<string, string>}
 */
function stateParameters() {
  if (filter.state === 'REFUSED') return { refused: 'true', attention: filter.attention && 'true' };
  if (filter.attention || filter.state === 'DEAD_LETTER') return { state: filter.state, attention: 'true' };
  return filter.state === 'WAITING' ? { nextActor: 'KABAR' } : { state: filter.state };
}

function query() {
  const hours = PERIOD_HOURS[filter.period];
  const [since = '', until = ''] = filter.period.includes('/') ? filter.period.split('/') : [];
  const parameters = {
    ...stateParameters(), kind: filter.kind, after: filter.after, limit: String(PAGE_SIZE),
    since: hours ? new Date(Date.now() - hours * 3600000).toISOString() : since, until, days: PERIOD_DAYS[filter.period],
  };
  return new URLSearchParams(Object.entries(parameters).filter(([, value]) => value));
}

/** A touch screen gives no sign of where the user is about to tap. */
const mayBeInUse = () => byId('results').matches(':hover, :focus-within') || scrollY > 0 || matchMedia('(pointer: coarse)').matches
    || Date.now() - pointerMovedAt < POINTER_REST_MILLIS;

function emptyText() {
  if (filter.after) return 'There are no older emails.';
  if (filter.state || filter.kind || filter.period) return 'No email matches these filters.';
  return filter.attention ? 'No email needs attention.' : 'No emails yet. They appear here as soon as the shop hands one to Kabar.';
}

/**
 * @param {string} id
 * @param {string | false | undefined} url without one, the link is hidden
 */
function showLink(id, url) {
  byId(id).hidden = !url;
  byId(id).setAttribute('href', url || '#/');
}

/** @param {EmailPage} page */
function showPage({ emails, next, note, rejectedReports = [] }) {
  showRows(emails);
  byId('table').hidden = emails.length === 0;
  byId('empty').hidden = emails.length > 0 || Boolean(next) || Boolean(rejectedReports?.length);
  byId('empty-text').textContent = emptyText();
  showLink('clear-filters', (filter.state || filter.kind || filter.period) && listUrl({ attention: filter.attention }));
  showLink('older', next && listUrl({ ...filter, after: next }));
  showLink('newest', filter.after && listUrl({ ...filter, after: '' }));
  byId('list-note').textContent = note ?? '';
  byId('reports').hidden = !rejectedReports?.length;
  setChildren(byId('report-list'), (rejectedReports ?? []).map(report => rejectedReport(report, () => byId('list-title').focus())));
  shownReports = JSON.stringify(rejectedReports);
  byId('show-new').hidden = true;
}

/** @param {EmailPage} page */
function offerPage({ emails, rejectedReports = [] }) {
  const { added, differs } = updateRows(emails);
  byId('show-new').hidden = !differs && shownReports === JSON.stringify(rejectedReports);
  byId('show-new').textContent = added > 0 && added < PAGE_SIZE ? `Show ${plural(added, 'new email')}` : 'Update the list';
}

/**
 * @param {Get} get
 * @param {boolean} background
 */
export async function loadRecent(get, background) {
  const request = ++latestRequest;
  awaited ||= !background;
  try {
    /** @type {EmailPage} */
    const page = await get('/emails?' + query());
    if (request !== latestRequest) return;
    offerKinds(page.storedKinds);
    const hasLinks = !byId('table').hidden || !byId('reports').hidden;
    if (!awaited && shownReports !== null && hasLinks && mayBeInUse()) offerPage(page);
    else showPage(page);
    const shown = page.emails.length + (page.rejectedReports?.length ?? 0);
    if (awaited) byId('list-status').textContent = shown > 0 ? `${plural(shown, 'email')} shown.` : emptyText();
  } catch (problem) {
    if (request !== latestRequest) return;
    if (shownReports !== null) throw problem; // the list stays, marked as out of date
    showPage({ emails: [], storedKinds: [] });
    shownReports = null;
    byId('empty-text').textContent = `The emails could not be loaded: ${messageOf(problem)}`;
    if (awaited) byId('list-status').textContent = byId('empty-text').textContent;
  }
  awaited = false;
  byId('recent').removeAttribute('aria-busy');
}

/** @param {Get} get */
export async function loadAttentionCount(get) {
  /** @type {{ emails: number, rejectedReports: number | null, refused: number }} */
  const { emails, rejectedReports, refused } = await get('/emails/attention');
  showRefused(refused);
  const count = emails + (rejectedReports ?? 0);
  byId('attention-count').textContent = count > 0 ? ` (${count.toLocaleString()})` : '';
}

byId('filter').addEventListener('change', () => goToList({ ...filter, state: state.value, kind: kind.value, period: period.value, after: '' }));
byId('days').addEventListener('change', ({ target }) => target instanceof HTMLInputElement
    && goToList({ ...NO_FILTER, period: target.value }, filter.period.includes('/'))); // Back does not walk through the days
byId('show-new').addEventListener('click', () => {
  byId('list-title').focus();
  refresh();
});
addEventListener('pointermove', () => pointerMovedAt = Date.now());
