// The dead-letter list, its replays and bulk actions.
import { Warning, confirmAction } from '../confirm.js';
import { announce, button, byId, element, messageOf, notify, setChildren, setContent, showProblem } from '../dom.js';
import { NOTHING_CHANGED, causeName, logClues, markOwn, plural, time } from '../format.js';
import { keepUpdated, refresh } from '../live.js';
import { accountName, request } from '../session.js';
import { EFFECT_OF_DISCARD, isUnknown, openDetails, orderLink, retryOf, stateOf, titleOf } from './details.js';
import { filterInWords, filterKey, readFilter, selectsOpen, typedOrder } from './filter.js';
import { otherStepsOfMany } from './steps.js';

const PAGE = 50;

function showCauses(counts) {
  const open = Object.entries(counts).filter(([, states]) => states.OPEN > 0);
  const all = open.reduce((sum, [, states]) => sum + states.OPEN, 0);
  byId('waiting').textContent = all === 0 ? 'No open dead letters'
      : `${all.toLocaleString()} open: ` + open.map(([cause, states]) => `${states.OPEN.toLocaleString()} ${causeName(cause).toLowerCase()}`).join(', ');
}

/** Keeps the element of a record that is already shown, so that the focus stays where it is. */
function showEach(parent, prefix, records, create, update) {
  const items = records.map(record => Object.assign(create(record), { id: prefix + record.id }));
  for (const item of items) item.dataset.key = item.id;
  setChildren(parent, items);
  records.forEach((record, position) => update(parent.children[position], record));
}

// Replays

const jobInWords = job => `Replay ${job.id} by ${job.request.by} is ${job.summary}.` + (job.waitsFor ? ` Waiting for ${job.waitsFor}.` : '');

async function explainConflict(id, problem) {
  if (problem.status !== 409) throw problem;
  const job = await request('GET', `/dead-letters/jobs/${id}`);
  const others = job.endedBy ? ` Other steps: ${markOwn(job.endedBy, job.endedBy === accountName())} cancelled it.` : '';
  throw new Error(`${NOTHING_CHANGED} Replay ${id} had already ended.${others}`);
}

const cancelJob = id => request('POST', `/dead-letters/jobs/${id}/cancel`).catch(problem => explainConflict(id, problem))
    .then(job => announce(jobInWords(job)), showProblem).then(refresh);

const jobItem = ({ id }) => element('li', '', element('p'), Object.assign(element('progress'), { ariaLabel: 'Replay ' + id }),
    Object.assign(button('Cancel', () => cancelJob(id), 'may-operate'), { ariaLabel: 'Cancel replay ' + id }));

function showJobs(jobs) {
  const recent = jobs.filter(job => job.state === 'RUNNING' || job.outcomes.BEING_SENT || Date.now() - new Date(job.endedAt) < 600000).slice(0, 5);
  byId('jobs-section').hidden = recent.length === 0;
  byId('jobs-section').classList.toggle('ended', recent.every(job => job.state !== 'RUNNING' && !job.outcomes.FAILED_AGAIN));
  showEach(byId('jobs'), 'job-', recent, jobItem, (item, job) => {
    const [text, progress, cancel] = item.children;
    text.textContent = jobInWords(job);
    progress.max = Math.max(1, job.letters);
    progress.value = job.replayed + job.refused;
    progress.hidden = cancel.hidden = job.state !== 'RUNNING';
  });
}

// The table

let pages = 1;

function row(letter) {
  const box = Object.assign(element('input'), { type: 'checkbox', value: letter.id, ariaLabel: 'Select dead letter ' + letter.id });
  return element('tr', '',
      element('td', 'id', Object.assign(button(letter.id, () => openDetails(letter.id)), { ariaLabel: 'Dead letter ' + letter.id })),
      element('td', 'order', orderLink(letter), element('span', 'detail customer')),
      element('td', 'when', time(letter.lastFailedAt)),
      element('td', 'what', element('span', 'cause'), element('span', 'detail failure'), element('span', 'detail clues'),
          element('label', 'check may-operate', box, 'Select')),
      element('td', 'where', element('span', 'state'), element('span', 'detail retry')),
      element('td', 'number attempts'), element('td', 'number replays'));
}

function showLetters(letters, more, whyNone = 'No dead letters match the filter.') {
  showEach(byId('letters'), 'letter-', letters, row, (item, letter) => {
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
  const query = filterKey();
  if (query !== listed) pages = 1;
  byId('filter-active').textContent = query ? ' (active)' : '';
  try {
    const { found, more } = await findLetters(get);
    if (query !== filterKey()) return;
    showLetters(found, more);
    listed = query;
  } catch (problem) {
    if (query !== filterKey()) return;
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

/** Each needs a request. */
const MAX_EXPLAINED = 10;

/**
 * Returns the result of an action that has applied to `done` of the `confirmed` dead letters, or fails with it if it has skipped some.
 * @param selection their `ids`, and the time `until` which they were counted
 */
async function bulkResult(result, done, confirmed, { ids, until }) {
  if (done >= confirmed) return result;
  const details = await Promise.allSettled(ids.slice(0, MAX_EXPLAINED).map(id => request('GET', `/dead-letters/${id}`))); // the next update reports an outage
  const others = otherStepsOfMany(details.flatMap(each => each.value ?? []), until, accountName(), done > 0);
  const own = done ? `${result} This request skipped ${(confirmed - done).toLocaleString()} of the ${plural(confirmed, 'dead letter')}.` : NOTHING_CHANGED;
  throw new Warning(`${own} ${others || 'Each dead letter’s history shows its steps.'}`);
}

/** `confirmationOf` gets the dry run's report, the filter in words, and a function that sends the real request. */
async function confirmBulk(path, confirmationOf) {
  const orderId = typedOrder();
  const { state, copies, ...others } = await readFilter(lookup => request('GET', lookup));
  const wanted = copies ? { ...others, copies: copies === 'true' } : others;
  const dry = await request('POST', path, { ...wanted, dryRun: true });
  confirmAction(confirmationOf(dry, filterInWords({ ...wanted, orderId }), options => request('POST', path, { ...wanted, ...dry.counted, ...options })));
}

byId('replay-all').addEventListener('click', () => confirmBulk('/dead-letters/replay', (dry, filter, send) => ({
  title: 'Replay these dead letters?',
  text: `${dry.replayed.toLocaleString()} of ${plural(dry.matched, 'open dead letter')} ${filter} will be replayed`
      + (dry.notLookedAt ? `, ${dry.notLookedAt.toLocaleString()} exceed the limit of one request.` : '.'),
  refusals: dry.refusals, reason: 'optional', rate: true, label: 'Replay', none: dry.replayed === 0,
  run: ({ reason, perSecond }) => send({ perSecond, reason, limit: dry.matched - dry.notLookedAt })
      .then(({ job }) => bulkResult(job && `Replay ${job.id} was started.`, job ? job.letters - job.refused : 0, dry.replayed, dry.counted)),
  done: announce,
})).catch(showProblem));

byId('discard-all').addEventListener('click', () => confirmBulk('/dead-letters/discard', (dry, filter, send) => ({
  title: 'Discard these dead letters?',
  text: `${plural(dry.discarded, 'open dead letter')} ${filter} will be discarded. ${EFFECT_OF_DISCARD}`,
  reason: 'required', label: 'Discard', danger: true, none: dry.discarded === 0,
  run: ({ reason }) => send({ reason, limit: dry.discarded })
      .then(({ discarded }) => bulkResult(`${plural(discarded, 'dead letter')} discarded.`, discarded, dry.discarded, dry.counted)),
  done: announce,
})).catch(showProblem));

byId('arrived').addEventListener('click', () => {
  const ids = [...byId('letters').querySelectorAll('.check:not([hidden]) :checked')].map(box => Number(box.value));
  confirmAction({
    title: `It arrived: ${plural(ids.length, 'selected email')}`, reason: 'optional', label: 'It arrived', none: ids.length === 0,
    text: ids.length > 0 ? 'Confirm that the recipient or the provider has each one. Nothing is sent.' : 'First select the emails that are in the provider’s log.',
    run: ({ reason }) => request('POST', '/dead-letters/arrived', { ids, reason })
        .then(({ arrived }) => bulkResult(`${arrived} of ${plural(ids.length, 'email')} recorded as arrived.`, arrived, ids.length, { ids })),
    done: announce,
  });
});

function openLinked() {
  if (!/^#\d+$/.test(location.hash)) return;
  notify('');
  openDetails(location.hash.slice(1));
}

keepUpdated(load);
openLinked();
addEventListener('popstate', openLinked);
