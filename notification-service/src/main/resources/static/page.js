'use strict';
// The support page's search. The URL fragment holds the order's ID or number, never an address.

let latestSearch = 0;

/** An order number is free text, so it may look like an ID or an address. */
async function findOrders(query) {
  const by = field => request('GET', '/orders?' + new URLSearchParams({ [field]: query }));
  if (UUID.test(query)) {
    try {
      return { order: await request('GET', `/orders/${query}`) };
    } catch (problem) {
      if (problem.status !== 404) throw problem;
    }
  }
  const ofCustomer = /^\S+@\S+\.\S+$/.test(query) ? (await by('customer')).orders : [];
  if (ofCustomer.length > 0) return { orders: ofCustomer };
  const { orders: [numbered], rejectedReports } = await by('orderNumber');
  return numbered ? { order: await request('GET', `/orders/${numbered.id}`) } : { rejectedReports };
}

async function search(query) {
  const current = ++latestSearch;
  notify('');
  hideOrder();
  byId('orders').replaceChildren();
  const { order, orders, rejectedReports } = await findOrders(query);
  if (current !== latestSearch) return;
  if (order) {
    showOrder(order);
    byId('verdict').focus();
  } else if (orders) {
    byId('orders').append(...orders.map(each => element('li', '', button(
        [each.orderNumber ?? each.id, amountOf(each), inWords(each.status), formatTime(each.createdAt)].filter(Boolean).join(' · '),
        () => navigate(each.id)))));
    byId('orders').querySelector('button').focus();
  } else if (rejectedReports?.length) {
    notify(`Kabar rejected the shop’s report of order “${query}”, so no email was sent.`, true);
    byId('orders').append(...rejectedReports.map(rejectedReport));
  } else {
    notify(`No order matches “${query}”.`, true);
  }
}

function navigate(query) {
  const fragment = '#' + encodeURIComponent(query);
  if (query.includes('@') || location.hash === fragment) search(query).catch(showProblem);
  else location.hash = fragment;
}

async function followFragment() {
  const query = decodeURIComponent(location.hash.slice(1));
  if (!query) return;
  byId('search').elements.query.value = query;
  await search(query);
}

byId('search').addEventListener('submit', event => {
  event.preventDefault();
  const query = byId('search').elements.query.value.trim();
  if (query) navigate(query);
});
addEventListener('hashchange', () => followFragment().catch(showProblem));

const refresh = () => update(role => Promise.all([refreshOrder(), role !== 'SUPPORT' && refreshOverview()]));

followFragment().catch(showProblem);
poll(refresh);
