// The dead-letter list, its replays and bulk actions.
import { confirmAction } from '../confirm.js';
import { announce, button, byId, element, messageOf, setContent, showProblem } from '../dom.js';
import { causeName, logClues, plural, time } from '../format.js';
import { keepUpdated, refresh } from '../live.js';
import { request } from '../session.js';
import { isUnknown, openDetails, orderLink, retryOf, stateOf, titleOf } from './details.js';
import { filterInWords, filterQuery, readFilter, selectsOpen } from './filter.js';

const PAGE = 50;

function showCauses(counts) {
  const open = Object.entries(counts).filter(([, states]) => states.OPEN > 0);
  const all = open.reduce((sum, [, states]) => sum + states.OPEN, 0);
  byId('waiting').textContent = all === 0 ? 'No open dead letters'
      : `${all.toLocaleString()} open: ` + open.map(([cause, states]) => `${states.OPEN.toLocaleString()} ${causeName(cause).toLowerCase()}`).join(', ');
}

// Replays

/** In the words of `kabar dead-letters replay`. */
function outcomesOf({ state, today, replayed, refused, waiting }) {
  const notQueued = Object.values(today).reduce((rest, count) => rest - count, replayed);
  return Object.entries({
    'sent': today.RESOLVED, 'being sent': today.REPLAYED, 'failed again': today.OPEN, 'discarded': today.DISCARDED,
    'replaced by a new email or still unreadable': notQueued, 'skipped': refused, [state === 'RUNNING' ? 'waiting' : 'left open']: waiting,
  }).filter(([, count]) => count > 0).map(([outcome, count]) => `${count.toLocaleString()} ${outcome}`).join(', ');
}

function showJobs(jobs) {
  const recent = jobs.filter(job => job.state === 'RUNNING' || Date.now() - new Date(job.endedAt) < 600000).slice(0, 5);
  byId('jobs-section').hidden = recent.length === 0;
  byId('jobs-section').classList.toggle('ended', recent.every(job => job.state !== 'RUNNING' && !job.today.OPEN));
  const shown = new Set(recent.map(job => 'job-' + job.id));
  for (const item of [...byId('jobs').children]) if (!shown.has(item.id)) item.remove();
  for (const job of recent) {
    let item = document.getElementById('job-' + job.id);
    if (!item) {
      const cancel = button('Cancel', () => cancelJob(job.id), 'may-operate');
      cancel.setAttribute('aria-label', 'Cancel replay ' + job.id);
      item = element('li', '', element('p'), element('progress'), cancel);
      item.id = 'job-' + job.id;
      byId('jobs').append(item);
    }
    item.querySelector('p').textContent = `Replay ${job.id} by ${job.request.by} is ${job.state.toLowerCase()}: ${outcomesOf(job)}.`
        + (job.waitsFor ? ` Waiting for ${job.waitsFor}.` : '');
    item.querySelector('progress').max = Math.max(1, job.letters);
    item.querySelector('progress').value = job.replayed + job.refused;
    item.querySelector('progress').setAttribute('aria-label', 'Replay ' + job.id);
    item.querySelector('progress').hidden = item.querySelector('button').hidden = job.state !== 'RUNNING';
  }
}

async function cancelJob(id) {
  try {
    const job = await request('POST', `/dead-letters/jobs/${id}/cancel`);
    announce(`Replay ${id} was cancelled; ${plural(job.waiting, 'dead letter')} not replayed.`);
  } catch (problem) {
    showProblem(problem);
  }
  refresh();
}

// The table: touches only what changed, so that the focus stays where it is

let pages = 1;

function row(letter) {
  const box = Object.assign(element('input'), { type: 'checkbox', value: letter.id, ariaLabel: 'Select dead letter ' + letter.id });
  const made = element('tr', '',
      element('td', 'id', button(letter.id, () => openDetails(letter.id))),
      element('td', 'order', orderLink(letter), element('span', 'detail customer')),
      element('td', 'when', time(letter.lastFailedAt)),
      element('td', 'what', element('span', 'cause'), element('span', 'detail failure'), element('span', 'detail clues'),
          element('label', 'check may-operate', box, 'Select')),
      element('td', 'where', element('span', 'state'), element('span', 'detail retry')),
      element('td', 'number attempts'), element('td', 'number replays'));
  made.id = 'letter-' + letter.id;
  made.querySelector('button').setAttribute('aria-label', 'Dead letter ' + letter.id);
  return made;
}

function showLetters(letters, more, whyNone = 'No dead letters match the filter.') {
  const body = byId('letters');
  const shown = new Set(letters.map(letter => 'letter-' + letter.id));
  for (const item of [...body.children]) if (!shown.has(item.id)) item.remove();
  letters.forEach((letter, position) => {
    const item = document.getElementById('letter-' + letter.id) ?? row(letter);
    if (body.children[position] !== item) body.insertBefore(item, body.children[position] ?? null);
    const title = item.querySelector('.order a');
    if (title && title.textContent !== titleOf(letter)) title.textContent = titleOf(letter); // an erasure removes a subject
    item.querySelector('.when').replaceChildren(time(letter.lastFailedAt));
    item.querySelector('.cause').textContent = causeName(letter.cause);
    item.querySelector('.failure').textContent = letter.detail;
    item.querySelector('.clues').textContent = isUnknown(letter) ? logClues(letter).filter(Boolean).join(' · ') : '';
    item.querySelector('.check').hidden = !isUnknown(letter);
    item.querySelector('.customer').textContent = [letter.customer, letter.kind, letter.copy && 'shop’s copy', letter.message?.ccOrBcc && 'Cc or Bcc',
      letter.message ? letter.orderNumber : !letter.standalone && letter.key].filter(Boolean).join(' · ');
    item.querySelector('.retry').textContent = retryOf(letter);
    item.querySelector('.state').textContent = stateOf(letter);
    item.querySelector('.state').className = 'state ' + letter.state;
    item.querySelector('.attempts').textContent = letter.attempts;
    item.querySelector('.replays').textContent = letter.replays + letter.redrives;
  });
  setContent(byId('none'), whyNone);
  byId('none').hidden = letters.length > 0;
  byId('more').hidden = !more;
  const actable = letters.length > 0 && selectsOpen();
  byId('replay-all').disabled = byId('discard-all').disabled = !actable;
  byId('arrived').hidden = !letters.some(isUnknown);
}

async function findLetters(get) {
  const wanted = await readFilter(get);
  const found = [];
  let after = null;
  for (let page = 0; page < pages; page++) {
    const query = new URLSearchParams({ ...wanted, limit: PAGE, ...(after ? { after } : {}) });
    const response = await get('/dead-letters?' + query);
    found.push(...response.letters);
    after = response.next;
    if (!after) break;
  }
  return { found, more: after !== null };
}

/** The filter of the rows that are shown, or null if it could not be applied. */
let listed = null;

async function loadLetters(get) {
  const query = filterQuery();
  if (query !== listed) pages = 1;
  byId('filter-active').textContent = query ? ' (active)' : '';
  try {
    const { found, more } = await findLetters(get);
    if (query !== filterQuery()) return;
    showLetters(found, more);
    listed = query;
  } catch (problem) {
    if (query !== filterQuery()) return;
    if (query === listed) throw problem; // the rows stay, marked as out of date
    showLetters([], false, messageOf(problem));
    listed = null;
  }
}

byId('more').addEventListener('click', () => { pages++; refresh(); });

async function load(get) {
  const [causes, jobs] = await Promise.all([get('/dead-letters/causes'), get('/dead-letters/jobs'), loadLetters(get)]);
  showCauses(causes);
  showJobs(jobs.jobs);
}

// Bulk actions: each applies only to what its dry run has counted

async function bulkFilter() {
  const { state, ...wanted } = await readFilter(path => request('GET', path));
  return wanted.copies ? { ...wanted, copies: wanted.copies === 'true' } : wanted;
}

byId('replay-all').addEventListener('click', async () => {
  try {
    const wanted = await bulkFilter();
    const dry = await request('POST', '/dead-letters/replay', { ...wanted, dryRun: true });
    confirmAction({
      title: 'Replay these dead letters?',
      text: `${dry.replayed.toLocaleString()} of ${plural(dry.matched, 'open dead letter')} ${filterInWords(wanted)} will be replayed`
          + (dry.notLookedAt ? `, ${dry.notLookedAt.toLocaleString()} exceed the limit of one request.` : '.'),
      refusals: dry.refusals, reason: 'optional', rate: true, label: 'Replay', none: dry.replayed === 0,
      run: async ({ reason, perSecond }) => {
        const report = await request('POST', '/dead-letters/replay', { ...wanted, ...dry.counted, perSecond, reason, limit: dry.matched - dry.notLookedAt });
        announce(report.job ? `Replay ${report.job.id} started for ${plural(report.job.letters - report.job.refused, 'dead letter')}.` : 'No dead letters were left to replay.');
      },
    });
  } catch (problem) {
    showProblem(problem);
  }
});

byId('discard-all').addEventListener('click', async () => {
  try {
    const wanted = await bulkFilter();
    const dry = await request('POST', '/dead-letters/discard', { ...wanted, dryRun: true });
    confirmAction({
      title: 'Discard these dead letters?',
      text: `${plural(dry.discarded, 'open dead letter')} ${filterInWords(wanted)} will be discarded. Their emails will not be sent.`,
      reason: 'required', label: 'Discard', danger: true, none: dry.discarded === 0,
      run: async ({ reason }) => {
        const done = await request('POST', '/dead-letters/discard', { ...wanted, ...dry.counted, reason, limit: dry.discarded });
        announce(`${plural(done.discarded, 'dead letter')} discarded.`);
      },
    });
  } catch (problem) {
    showProblem(problem);
  }
});

byId('arrived').addEventListener('click', () => {
  const ids = [...byId('letters').querySelectorAll('.check:not([hidden]) :checked')].map(box => Number(box.value));
  confirmAction({
    title: `It arrived: ${plural(ids.length, 'selected email')}`, reason: 'optional', label: 'It arrived', none: ids.length === 0,
    text: ids.length > 0 ? 'Confirm that the recipient or the provider has each one. Nothing is sent.' : 'First select the emails that are in the provider’s log.',
    run: ({ reason }) => request('POST', '/dead-letters/arrived', { ids, reason }),
    done: ({ arrived }) => (arrived < ids.length ? showProblem : announce)(`${arrived} of ${plural(ids.length, 'email')} recorded as arrived.`),
  });
});

keepUpdated(load);
if (/^#\d+$/.test(location.hash)) openDetails(location.hash.slice(1));
