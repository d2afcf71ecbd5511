// Shows the view that the URL names, and keeps it up to date.
import { byId, notify } from '../dom.js';
import { keepUpdated, refresh } from '../live.js';
import { loadDays } from './days.js';
import { closeOrder, loadOrder, openOrder } from './order.js';
import { loadOverview } from './overview.js';
import { loadAttentionCount, loadRecent, openRecent } from './recent.js';
import { currentRoute, listUrl } from './route.js';
import { loadSearch, lookUp, showSearch } from './search.js';

const TITLES = { list: 'Emails', order: 'Order', overview: 'Overview' };

let route = currentRoute();

/** The link that led away from the list, which gets the focus back. @type {Element | null} */
let leftListAt = null;

/** @param {keyof TITLES} view */
function showView(view) {
  if (!byId(view).hidden) return;
  const previous = Object.keys(TITLES).find(each => !byId(each).hidden);
  if (previous === 'list') leftListAt = document.activeElement;
  if (previous === 'order') closeOrder();
  for (const each of Object.keys(TITLES)) byId(each).hidden = each !== view;
  document.title = `${TITLES[view]} · Kabar`;
  if (!previous) return;
  byId(`${view}-title`).focus({ preventScroll: true });
  scrollTo(0, 0);
  if (view === 'list' && leftListAt instanceof HTMLAnchorElement) leftListAt.focus();
}

function followUrl() {
  route = currentRoute();
  notify('');
  for (const dialog of document.querySelectorAll('dialog')) dialog.close(); // it belongs to the previous view
  if (route.view === 'lookup') return void lookUp(route.text);
  showView(route.view);
  if (route.view === 'order') openOrder(route);
  if (route.view === 'list') {
    const { q } = route.filter;
    byId('recent').hidden = Boolean(q);
    byId('back').setAttribute('href', listUrl({ ...route.filter, q: history.state ? '' : q }));
    openRecent({ ...route.filter, q: '' });
    showSearch(q);
  }
}

addEventListener('popstate', () => {
  followUrl();
  refresh();
});

followUrl();
keepUpdated(async (get, background) => {
  if (route.view === 'order') return loadOrder(get);
  if (route.view === 'overview') return loadOverview(get);
  if (route.view !== 'list') return;
  if (route.filter.q) return background && loadSearch(route.filter.q, get); // the user's own search runs at once
  await Promise.all([loadRecent(get, background), loadAttentionCount(get)]);
  void loadDays(get); // the list's next update does not wait for it
});
