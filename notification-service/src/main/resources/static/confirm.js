// The dialog that confirms every change.
import { byId, element, messageOf, typedById } from './dom.js';
import { inWords } from './format.js';
import { refresh } from './live.js';

/**
 * @typedef {object} Confirmation
 * @property {string} title
 * @property {string} text
 * @property {string} label of the button that confirms
 * @property {(input: {reason?: string, to?: string, perSecond: number}) => Promise<unknown>} run
 * @property {(result: any) => void} [done] gets the result of `run`, after the dialog has closed
 * @property {string} [warning] must be acknowledged with a checkbox of this label
 * @property {Record<string, number>} [refusals] what a bulk action skips, by reason
 * @property {'required' | 'optional' | null} [to] whether to request an address
 * @property {'required' | 'optional' | null} [reason]
 * @property {boolean} [rate] whether to request the emails per second
 * @property {boolean} [danger]
 * @property {boolean} [none] there is nothing to confirm
 */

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
    <div class="buttons end">
      <button type="button" id="act-cancel">Cancel</button>
      <button type="submit" id="act-do"></button>
    </div>
  </form>
</dialog>`);

const dialog = typedById('act', HTMLDialogElement);
const form = typedById('act-form', HTMLFormElement);
const submit = typedById('act-do', HTMLButtonElement);

/** @type {Pick<Confirmation, 'run' | 'done'>} */
let pending = { run: () => Promise.resolve() };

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
  form.reset();
  byId('act-title').textContent = title;
  byId('act-text').textContent = text.replaceAll(/\s+/g, ' ');
  byId('act-refusals').replaceChildren(...Object.entries(refusals).map(
      ([why, count]) => element('li', '', `${count.toLocaleString()} skipped: ${inWords(why)}`)));
  showField('act-warning', warning, Boolean(warning));
  showField('act-to', to && (to === 'required' ? 'Email address' : 'Different address, for this email only (optional)'), to === 'required');
  showField('act-reason', reason && 'Reason for the audit log' + (reason === 'required' ? '' : ' (optional)'), reason === 'required');
  showField('act-rate', rate && 'Emails per second');
  byId('act-problem').hidden = true;
  submit.textContent = label;
  submit.className = danger ? 'danger' : 'main';
  submit.disabled = none;
  pending = { run, done };
  dialog.showModal();
}

byId('act-cancel').addEventListener('click', () => dialog.close());
form.addEventListener('submit', async event => {
  event.preventDefault();
  submit.disabled = true;
  const { run, done } = pending;
  try {
    const result = await run({ reason: valueOf('act-reason'), to: valueOf('act-to'), perSecond: Number(valueOf('act-rate')) });
    dialog.close();
    done?.(result);
    await refresh();
  } catch (problem) {
    byId('act-problem').textContent = messageOf(problem).replace(/^to: (?=must|has)/, 'The text '); // the API names its field
    byId('act-problem').hidden = false;
    submit.disabled = false;
  }
});
