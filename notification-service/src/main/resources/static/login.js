// Submits the sign-in form. It stands in for the requested page, which is loaded afterwards.
import { messageOf, notify, typedById } from './dom.js';

const root = new URL('.', import.meta.url);
const headers = { 'X-Kabar-Page': 'true' };
const username = typedById('username', HTMLInputElement);
const password = typedById('password', HTMLInputElement);
const submit = typedById('submit', HTMLButtonElement);

function noResponse() {
  return Promise.reject(new Error('Kabar did not respond. Check your connection and try again.'));
}

async function signIn() {
  const signal = AbortSignal.timeout(30000);
  const body = new URLSearchParams({ username: username.value, password: password.value });
  const response = await fetch(new URL('login', root), { method: 'POST', headers, body, signal }).catch(noResponse);
  if (!response.ok) {
    const problem = await response.json().catch(() => ({}));
    throw new Error(problem.detail ?? `Signing in failed with HTTP ${response.status}. Try again.`);
  }
  if ((await fetch(new URL('me', root), { headers, signal }).catch(noResponse)).status === 401) {
    throw new Error('The password is right, but the browser did not keep the session. Allow cookies for this site.');
  }
}

typedById('sign-in', HTMLFormElement).addEventListener('submit', async event => {
  event.preventDefault();
  submit.disabled = true;
  notify('');
  try {
    await signIn();
    if (location.pathname === `${root.pathname}login`) location.replace(root);
    else location.reload();
  } catch (problem) {
    notify(messageOf(problem), true);
    submit.disabled = false;
    password.select();
  }
});

if (location.hash === '#signed-out') notify('You are signed out.');
submit.disabled = false;
