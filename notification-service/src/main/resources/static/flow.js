// Shows the server's answer to "are emails flowing?": a banner on every page unless they are, and one line where a page has a place for it.
import { element, link } from './dom.js';
import { shortTime } from './format.js';
import { request, root } from './session.js';

/** @typedef {{code: string | null, problem: string, detail: string, fix: string, atProvider?: boolean}} Cause */
/** @typedef {{state: string, since: string | null, searchIncomplete: boolean, latestEmailsFailed?: boolean, onlyTasksFail?: boolean, causes: Cause[]}} Flow */

const INTERVAL_MILLIS = 5000;

/** Only a state with an effect has a banner. @type {Record<string, {tone: string, headline: string, effect?: string}>} */
const WORDS = {
  FLOWING: { tone: 'good', headline: 'Emails are being sent' },
  PARTLY_CHECKED: { tone: 'plain', headline: 'No delay is known, but some of Kabar’s checks are turned off' },
  DELAYED: {
    tone: 'bad', headline: 'Emails are delayed',
    effect: 'Waiting emails go out after the fix, so do not send them again. Login codes and password links may expire first.',
  },
  UNKNOWN: {
    tone: 'wait', headline: 'Kabar cannot tell whether emails are being sent',
    effect: 'They may be delayed, and login codes and password links may expire.',
  },
};

/** Replaces the words of UNKNOWN. Most tasks, such as pruning, delay no email. @type {typeof WORDS[string]} */
const TASK_FAILS = { tone: 'wait', headline: 'A background task fails', effect: 'Kabar knows of no delayed emails.' };

/** Replaces the words of a state that has no banner. @type {typeof WORDS[string]} */
const LATEST_FAILED = { tone: 'plain', headline: 'The provider did not accept the latest emails, to three or more recipients' };

/** @type {Flow} */
const NO_RESPONSE = { state: 'UNKNOWN', since: null, searchIncomplete: true, causes: [] };

export const banner = Object.assign(element('div'), { id: 'flow', role: 'status' });

/** The latest answer, without a state before the first. The window gets the event `flow` when it changes. */
export let latestFlow = { ...NO_RESPONSE, state: '' };

/** @param {Flow} flow */
function show(flow) {
  if (JSON.stringify(flow) === JSON.stringify(latestFlow)) return; // a screen reader announces every change
  const { state, since, searchIncomplete, latestEmailsFailed, onlyTasksFail, causes } = flow;
  const problems = causes.map(cause => `${cause.problem}. `);
  const words = onlyTasksFail ? TASK_FAILS : WORDS[state] ?? WORDS.UNKNOWN;
  const { tone, headline, effect } = latestEmailsFailed && !words.effect ? LATEST_FAILED : words;
  document.body.classList.toggle('search-incomplete', searchIncomplete);
  for (const line of document.querySelectorAll('.flow')) {
    line.setAttribute('data-tone', tone);
    line.textContent = headline;
  }
  banner.dataset.tone = tone;
  banner.replaceChildren(...effect ? [
    element('p', '', element('strong', '', headline), ...since ? [' (since ', shortTime(since), ')'] : []),
    element('p', '', effect, element('span', 'not-operator', ' Tell the operator, who runs Kabar for your shop.')),
    element('p', 'cause may-monitor', ...problems, link('See the overview', `${root}/#/overview`))] : []);
  latestFlow = flow;
  dispatchEvent(new Event('flow'));
}

/** Apart from the page's own updates, which an outage may stall. */
export async function watchFlow() {
  if (!document.hidden || !latestFlow.state) await request('GET', '/flow', undefined, { background: true }).then(show).catch(() => show(NO_RESPONSE));
  setTimeout(watchFlow, INTERVAL_MILLIS);
}
