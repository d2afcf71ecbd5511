'use strict';
// What the support page and the dead-letter page share.

const CAUSES = {
  PROVIDER_UNAVAILABLE: 'Provider unavailable',
  REJECTED: 'Rejected',
  CREDENTIALS_REFUSED: 'Account rejected',
  POISON: 'Unreadable event',
  OUTCOME_UNKNOWN: 'Outcome unknown',
  BOUNCED: 'Bounced',
  NOT_SENT_BY_PROVIDER: 'Not delivered',
  WITHDRAWN: 'Discarded while waiting',
  UNEXPECTED: 'Template or other error',
};
const UUID = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;

const byId = id => document.getElementById(id);
const inWords = constant => constant.toLowerCase().replaceAll('_', ' ');
const capitalized = text => text.charAt(0).toUpperCase() + text.slice(1);
const causeName = cause => CAUSES[cause] ?? capitalized(inWords(cause));

// Keeps a reverse proxy's path prefix and drops credentials in the URL, which fetch rejects.
const root = location.origin + new URL('.', document.currentScript.src).pathname.slice(0, -1);

async function request(method, path, body) {
  const response = await fetch(root + path, {
    method, headers: body ? { 'Content-Type': 'application/json' } : {}, body: body && JSON.stringify(body),
    signal: AbortSignal.timeout(15000),
  });
  const json = await response.json().catch(() => ({}));
  if (!response.ok) {
    const message = json.detail ?? `${method} ${new URL(response.url).pathname} returned HTTP ${response.status}`;
    throw Object.assign(new Error(message), { status: response.status });
  }
  return json;
}

function element(name, className, ...content) {
  const made = document.createElement(name);
  if (className) made.className = className;
  made.append(...content);
  return made;
}

function button(label, act, className = '') {
  const made = element('button', className, label);
  made.type = 'button';
  made.addEventListener('click', act);
  return made;
}

const link = (label, href, className = '') => Object.assign(element('a', className, label), { href });

/** A list of [term, value] pairs, without those that have no value. */
const definitions = pairs => element('dl', '',
    ...pairs.filter(([, value]) => value).flatMap(([term, value]) => [element('dt', '', term), element('dd', '', value)]));

function notify(text, bad = false) {
  byId('notice').textContent = text;
  byId('notice').className = bad ? 'notice bad' : 'notice';
  byId('notice').hidden = !text;
}

const showProblem = problem => notify(problem.message, true);

/** The style sheet hides what this role may not use. The server enforces it. */
async function loadRole() {
  if (!document.body.dataset.role) {
    const { name, role } = await request('GET', '/me');
    byId('account').textContent = name === inWords(role) ? name : `${name} (${inWords(role)})`;
    document.body.dataset.role = role;
  }
  return document.body.dataset.role;
}

let outdated = false;

/** Runs load(role), and shows a notice for as long as it fails. */
async function update(load) {
  try {
    await load(await loadRole());
    if (outdated) notify('');
    outdated = false;
  } catch (problem) {
    outdated = true;
    notify(`This page may be out of date: ${problem.message}`, true);
  }
}

/** Polls every three seconds while the page is visible. */
async function poll(load) {
  if (!document.hidden) await load();
  setTimeout(poll, 3000, load);
}

const dateTime = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium', timeStyle: 'medium' });
const formatTime = at => dateTime.format(new Date(at));

function time(at) {
  const made = element('time', '', formatTime(at));
  made.dateTime = made.title = at;
  return made;
}

const plural = (count, thing) => `${count.toLocaleString()} ${thing}${count === 1 ? '' : 's'}`;

// Every action needs a confirmation.

document.body.insertAdjacentHTML('beforeend', `<dialog id="act" aria-labelledby="act-title">
  <form id="act-form">
    <h2 id="act-title"></h2>
    <p id="act-text"></p>
    <ul id="act-refusals" class="refusals"></ul>
    <label class="wide" id="act-to-label">Different address (optional) <input id="act-to" type="text" inputmode="email" spellcheck="false" autocomplete="off"></label>
    <label class="wide check" id="act-correct-label"><input id="act-correct" type="checkbox"> Also send this order’s other emails to that address</label>
    <label class="wide" id="act-reason-label"><span></span> <input id="act-reason" type="text" maxlength="500" autocomplete="off"></label>
    <label id="act-rate-label">Emails per second <input id="act-rate" type="number" min="1" max="500"></label>
    <p id="act-problem" class="problem" role="alert" hidden></p>
    <div class="buttons end">
      <button type="button" id="act-cancel">Cancel</button>
      <button type="submit" id="act-do"></button>
    </div>
  </form>
</dialog>`);

let confirmed = null;

/** Calls run({ reason, perSecond, to }) after confirmation, then the page's refresh(). */
function confirmAction({ title, text, refusals = {}, to = false, correct = false, reason = null, rate = false, label, danger = false, none = false, run }) {
  byId('act-title').textContent = title;
  byId('act-text').textContent = text.replaceAll(/\s+/g, ' ');
  byId('act-refusals').replaceChildren(...Object.entries(refusals).map(
      ([why, count]) => element('li', '', `${count.toLocaleString()} skipped: ${inWords(why)}`)));
  byId('act-to-label').hidden = !to;
  byId('act-correct-label').hidden = true;
  byId('act-correct').checked = correct;
  byId('act-correct').disabled = !correct;
  byId('act-reason-label').hidden = reason === null;
  byId('act-reason').required = reason === 'required';
  byId('act-reason-label').firstChild.textContent = 'Reason for the audit log' + (reason === 'required' ? '' : ' (optional)');
  byId('act-rate-label').hidden = !rate;
  byId('act-to').value = byId('act-reason').value = '';
  byId('act-rate').value = 50;
  byId('act-problem').hidden = true;
  byId('act-do').textContent = label;
  byId('act-do').className = danger ? 'danger' : 'main';
  byId('act-do').disabled = none;
  const valueOf = id => byId(id).value.trim() || undefined;
  confirmed = () => run({ reason: valueOf('act-reason'), perSecond: Number(valueOf('act-rate')), to: valueOf('act-to'),
    correctAddress: valueOf('act-to') && byId('act-correct').checked });
  byId('act').showModal();
}

byId('act-to').addEventListener('input', event => byId('act-correct-label').hidden = byId('act-correct').disabled || !event.target.value.trim());
byId('act-cancel').addEventListener('click', () => byId('act').close());
byId('act-form').addEventListener('submit', async event => {
  event.preventDefault();
  byId('act-do').disabled = true;
  try {
    await confirmed();
    byId('act').close();
    await refresh();
  } catch (problem) {
    byId('act-problem').textContent = problem.message;
    byId('act-problem').hidden = false;
    byId('act-do').disabled = false;
  }
});
