// The page's URLs. They differ only in the fragment, which no server receives.

/**
 * @typedef {object} Filter an empty value does not restrict the list
 * @property {string} state
 * @property {string} kind
 * @property {string} period a name such as week, or two times with a slash between them
 * @property {string} attention
 * @property {string} after the cursor of an older page
 * @property {string} q the search text
 */

/**
 * @typedef {{view: 'list', filter: Filter} | {view: 'order', id: string, email?: string} | {view: 'overview'}
 *     | {view: 'lookup', text: string}} Route
 */

/** @type {Filter} */
export const NO_FILTER = { state: '', kind: '', period: '', attention: '', after: '', q: '' };

/** @param {string} text may have been cut off within an escape sequence */
export function decoded(text) {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/** @returns {Route} */
export function currentRoute() {
  const fragment = location.hash.slice(1);
  if (fragment && !fragment.startsWith('/')) return { view: 'lookup', text: decoded(fragment) };
  const order = /^\/orders\/([\w-]+)(?:\/emails\/([\w-]+))?/.exec(fragment);
  if (order) return { view: 'order', id: order[1], email: order[2] };
  if (fragment === '/overview') return { view: 'overview' };
  const given = new URLSearchParams(fragment.replace(/^[^?]*/, ''));
  const values = Object.fromEntries(Object.keys(NO_FILTER).map(name => [name, given.get(name) ?? '']));
  return { view: 'list', filter: { ...NO_FILTER, ...values, ...history.state } };
}

/** @param {Partial<Filter>} filter */
export function listUrl(filter) {
  const query = new URLSearchParams(Object.entries(filter).filter(([, value]) => value)).toString();
  return query ? `#/?${query}` : '#/';
}

/**
 * @param {string} id
 * @param {string | null} [email]
 */
export const orderUrl = (id, email) => `#/orders/${id}` + (email ? `/emails/${email}` : '');

/** @param {string} text an order number, key or ID */
export const lookupUrl = text => '#' + encodeURIComponent(text);

/**
 * Shows a list. An address stays in the tab's history entry: it survives a reload and Back, but is in no URL that can be copied.
 * @param {Filter} filter
 */
export function goToList(filter, replace = false) {
  const hidden = filter.q.includes('@');
  history[replace ? 'replaceState' : 'pushState'](hidden ? { q: filter.q } : null, '', listUrl(hidden ? { ...filter, q: '' } : filter));
  dispatchEvent(new PopStateEvent('popstate'));
}

/** The same for a text that has turned out to be the beginning of an address. */
export function hideSearchText() {
  const route = currentRoute();
  if (route.view === 'list') history.replaceState({ q: route.filter.q }, '', listUrl({ ...route.filter, q: '' }));
}
