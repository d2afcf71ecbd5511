// The dialog that confirms every change.
import { byId, element, messageOf, showProblem, typedById } from './dom.js';
import { inWords } from './format.js';
import { refresh } from './live.js';

/**
 * @typedef {object} Confirmation
 * @property {string} title
 * @property {string} text
 * @property {string} label of the button that confirms
 * @property {(input: {reason?: string, to?: string, perSecond: number}) => Promise<unknown>} run
 * @property {(result: any) => void} [done] gets the result of `run`, after the dialog has closed; by then, the user may have opened another
 * @property {string} [warning] must be acknowledged with a checkbox of this label
 * @property {Record<string, number>} [refusals] what a bulk action skips, by reason
 * @property {'required' | 'optional' | null} [to] whether to request an address
 * @property {'required' | 'optional' | null} [reason]
 * @property {boolean} [rate] whether to request the emails per second
 * @property {boolean} [danger]
 * @property {boolean} [none] there is nothing to confirm
 */

/** Ends a dialog with a notice that stays, because the result is not simply what the user has confirmed. */
export class Warning extends Error {}

document.body.insertAdjacentHTML('beforeend', `<dialog id="act" aria-labelledby="act-title" aria-describedby="act-text">
  <form id="act-form">
    <h2 id="act-title"></h2>
    <p id="act-text"></p>
    <ul id="act-refusals" class="refusals"></ul>
    <label class="wide check" id="act-warning-label"><input id="act-warning" type="checkbox"> <span></span></label>
    <label class="wide" id="act-to-label"><span></span> <input id="act-to" type="text" inputmode="email" autocapitalize="none" spellcheck="false" autocomplete="off"></label>
    <label class="wide" id="act-reason-label"><span></span> <input id="act-reason" type="text" maxlength="500" autocomplete="off"></label>
    <label id="act-rate-label"><span></span> <input id="act-rate" type="number" min="1" max="500" value="50"></label>
    <p id="act-problem" class="problem" role="alert" hidden></p>
    <p id="act-running" class="soft" role="status"></p>
    <div class="buttons end">
      <button type="button" id="act-cancel">Cancel</button>
      <button type="submit" id="act-do"></button>
    </div>
  </form>
</dialog>`);

const dialog = typedById('act', HTMLDialogElement);
const form = typedById('act-form', HTMLFormElement);
const submit = typedById('act-do', HTMLButtonElement);
const cancel = typedById('act-cancel', HTMLButtonElement);

/** @type {Pick<Confirmation, 'title' | 'run' | 'done'>} */
let shown = { title: '', run: () => Promise.resolve() };

/** @param {boolean} running */
function showRequest(running, problem = '') {
  submit.disabled = cancel.disabled = running;
  byId('act-running').textContent = running ? 'Waiting for Kabar’s response. The request can no longer be cancelled.' : '';
  byId('act-problem').textContent = problem;
  byId('act-problem').hidden = !problem;
}

/**
 * @param {string} id
 * @param {string | false | null | undefined} label without one, the field is hidden
 */
function showField(id, label, required = false) {
  const wrapper = byId(`${id}-label`);
  wrapper.hidden = !label;
  wrapper.querySelector('span')?.replaceChildren(label || '');
  typedById(id, HTMLInputElement).required = required;
}

/** @param {string} id */
const valueOf = id => typedById(id, HTMLInputElement).value.trim() || undefined;

/**
 * Runs the action after confirmation, and then refreshes the page.
 * @param {Confirmation} confirmation
 */
export function confirmAction({ title, text, label, run, done, warning, refusals = {}, to, reason, rate, danger, none = false }) {
  if (dialog.open) return; // a slow dry run must not replace what the user has opened since
  form.reset();
  byId('act-title').textContent = title;
  byId('act-text').textContent = text.replaceAll(/\s+/g, ' ');
  byId('act-refusals').replaceChildren(...Object.entries(refusals).map(
      ([why, count]) => element('li', '', `${count.toLocaleString()} skipped: ${inWords(why)}`)));
  showField('act-warning', warning, Boolean(warning));
  showField('act-to', to && (to === 'required' ? 'Email address' : 'Different address, for this email only (optional)'), to === 'required');
  showField('act-reason', reason && 'Reason for the audit log' + (reason === 'required' ? '' : ' (optional)'), reason === 'required');
  showField('act-rate', rate && 'Emails per second');
  showRequest(false);
  submit.textContent = label;
  submit.className = danger ? 'danger' : 'main';
  submit.disabled = none;
  shown = { title, run, done };
  dialog.showModal();
}

cancel.addEventListener('click', () => dialog.close());
// A browser lets a page prevent only the first of two `cancel` events.
addEventListener('keydown', event => event.key === 'Escape' && dialog.open && cancel.disabled && event.preventDefault());
form.addEventListener('submit', async event => {
  event.preventDefault();
  const action = shown;
  const isShown = () => dialog.open && shown === action; // Back closes the dialog even while its request runs
  showRequest(true);
  try {
    const result = await action.run({ reason: valueOf('act-reason'), to: valueOf('act-to'), perSecond: Number(valueOf('act-rate')) });
    if (isShown()) dialog.close();
    action.done?.(result);
    await refresh();
  } catch (problem) {
    if (problem instanceof Warning) {
      if (isShown()) dialog.close();
      showProblem(problem);
      return refresh();
    }
    const message = messageOf(problem).replace(/^to: (?=must|has)/, 'The text '); // the API names its field
    if (isShown()) showRequest(false, message);
    else showProblem(`${action.title} – ${message}`);
  }
});
