// Requests to notification-service, and the signed-in account.

/** @typedef {{name: string, role: string, redirectTo?: string}} Account */

// Keeps a reverse proxy's path prefix and drops credentials in the URL, which fetch rejects.
export const root = location.origin + new URL('.', import.meta.url).pathname.slice(0, -1);

export const isSupport = () => document.body.dataset.role === 'SUPPORT';

/** The account that the page shows. The server rejects its requests once another one has signed in. */
let shownAccount = '';

export const accountName = () => new URLSearchParams(shownAccount).get('name');

export class RequestFailed extends Error {
  /**
   * @param {string} message
   * @param {number} status
   * @param {string} [type] the problem's type
   */
  constructor(message, status, type) {
    super(message);
    this.status = status;
    this.type = type;
  }
}

/**
 * @param {string} method
 * @param {string} path
 * @param {object} [body]
 * @param {{background?: boolean}} [options]
 * @returns {Promise<any>}
 */
export async function request(method, path, body, { background = false } = {}) {
  const response = await fetch(root + path, {
    method,
    headers: {
      'X-Kabar-Page': 'true', // a 401 must not open the browser's own prompt
      ...(shownAccount && { 'X-Kabar-Account': shownAccount }),
      ...(background && { 'X-Kabar-Background': 'true' }), // does not extend the session
      ...(body && { 'Content-Type': 'application/json' }),
    },
    body: body && JSON.stringify(body),
    signal: AbortSignal.timeout(15000),
  }).catch(cause => {
    const advice = method === 'GET' ? 'Check your connection.' : 'It may have received the request, so check the result before you try again.';
    throw new Error(`Kabar did not respond. ${advice}`, { cause });
  });
  if (response.status === 401) location.reload(); // shows the sign-in form at this URL, or the current account
  const json = response.status === 204 ? {} : await response.json().catch(() => null);
  if (!response.ok) {
    throw new RequestFailed(json?.detail ?? `The request to Kabar failed with HTTP ${response.status}.`, response.status, json?.type);
  }
  if (!json) throw new Error('Kabar’s response was incomplete or unreadable.');
  return json;
}

/** @type {(account: Account) => void} */
let showAccount = () => {};

/** @param {(account: Account) => void} listener called when `loadRole` has loaded the account */
export function onAccount(listener) {
  showAccount = listener;
}

/** The style sheet hides what this role may not use. The server enforces it. */
export async function loadRole() {
  if (!document.body.dataset.role) {
    const account = await request('GET', '/me');
    shownAccount = new URLSearchParams({ name: account.name }).toString();
    showAccount(account);
    document.body.dataset.role = account.role;
  }
}
