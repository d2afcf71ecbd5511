// Keeps a page up to date while it is visible.
import { byId, messageOf, notify } from './dom.js';
import { RequestFailed, loadRole, request } from './session.js';

/** @typedef {(path: string) => Promise<any>} Get */
/** @typedef {(get: Get, background: boolean) => Promise<unknown>} Load */

const INTERVAL_MILLIS = 3000;

/** @type {Load} */
let load = () => Promise.resolve();
let warning = '';

/** The latest request that got HTTP 400. @type {{path: string, problem: RequestFailed} | null} */
let invalid = null;

/**
 * Polling does not repeat an invalid request, because its response would be the same.
 * @param {string} path
 */
export async function read(path, background = false) {
  if (background && invalid?.path === path) throw invalid.problem;
  if (invalid?.path === path) invalid = null;
  return request('GET', path, undefined, { background }).catch(problem => {
    if (problem instanceof RequestFailed && problem.status === 400) invalid = { path, problem };
    throw problem;
  });
}

/** @param {string} next follows the error of an action, which stays; an empty one removes the previous warning */
function showWarning(next) {
  const notice = byId('notice');
  const error = notice.matches('.bad') ? notice.textContent.replace(warning, '').trim() : '';
  if (next || notice.matches('.bad')) notify(`${error} ${next}`.trim(), true);
  warning = next;
}

/** Loads the page's data, and shows a notice for as long as that fails. */
async function update(background = false) {
  try {
    await loadRole();
    await load(path => read(path, background), background);
    showWarning('');
  } catch (problem) {
    showWarning(`This page may be out of date: ${messageOf(problem)}`);
  }
}

/** Updates the page after something that the user did. */
export const refresh = () => update();

async function poll() {
  if (!document.hidden) await update(true);
  setTimeout(poll, INTERVAL_MILLIS);
}

/** @param {Load} loader called at once, and then periodically; it reads through `get`, which marks polling as such */
export async function keepUpdated(loader) {
  load = loader;
  document.addEventListener('visibilitychange', () => document.hidden || update(true));
  await refresh();
  setTimeout(poll, INTERVAL_MILLIS);
}
