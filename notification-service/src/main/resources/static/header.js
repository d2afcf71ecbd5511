// The header of every page: the navigation, the account, Sign out and the banners.
import { button, element, link } from './dom.js';
import { banner, watchFlow } from './flow.js';
import './focus.js';
import { inWords } from './format.js';
import { RequestFailed, onAccount, request, root } from './session.js';

const pages = [
  link('Emails', `${root}/#/`),
  link('Overview', `${root}/#/overview`, 'may-monitor'),
  link('Dead letters', `${root}/dead-letters/`, 'may-monitor'),
  link('Templates', `${root}/templates/`),
];

function markCurrentPage() {
  const current = pages.findLast(page => page.pathname === location.pathname && (location.hash + '#/').startsWith(page.hash));
  for (const page of pages) page.ariaCurrent = page === current ? 'page' : null;
}

/** Not the page's notice, which the next update replaces. */
const signOutProblem = Object.assign(element('p'), { id: 'sign-out-problem', role: 'alert', hidden: true });

async function signOut() {
  try {
    await request('POST', '/logout');
    location.assign(`${root}/login#signed-out`);
  } catch (problem) {
    signOutProblem.textContent = `Signing out failed, so you may still be signed in. ${problem instanceof RequestFailed ? problem.message : 'Check your connection and try again.'}`;
    signOutProblem.hidden = false;
  }
}

const account = Object.assign(element('span', 'soft'), { id: 'account' });
const redirect = Object.assign(element('p', ''), { id: 'redirect', hidden: true });
document.body.prepend(element('header', 'site',
    element('strong', '', 'Kabar'),
    Object.assign(element('nav', '', ...pages), { ariaLabel: 'Pages' }),
    element('p', 'account', account, Object.assign(button('Sign out', signOut), { id: 'sign-out' })),
    signOutProblem, redirect, banner));

onAccount(({ name, role, redirectTo }) => {
  account.textContent = name === inWords(role) ? name : `${name} (${inWords(role)})`;
  redirect.hidden = !redirectTo;
  redirect.textContent = redirectTo ? `Every email is redirected to ${redirectTo}. Customers receive none.` : '';
});
addEventListener('hashchange', markCurrentPage);
markCurrentPage();
watchFlow();
