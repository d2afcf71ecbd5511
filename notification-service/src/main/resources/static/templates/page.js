// The template gallery. Its URL holds the selection: #/KIND?language=id&width=phone&brand=tee
import { byId, definitions, element, link, messageOf, setChildren, typedById } from '../dom.js';
import { keepUpdated, refresh } from '../live.js';
import { previewFrame } from '../preview.js';
import { RequestFailed, isSupport, request } from '../session.js';

/**
 * @typedef {{name: string, languages: string[], withoutExample: string[], templateError?: string}} Kind
 * @typedef {{from: string, replyTo?: string, subject: string, text: string, html: string, language: string, attachments: {name: string}[], warnings: string[]}} Email
 * @typedef {{kind: string, language: string, width: string, brand: string}} Selection
 * @typedef {{kinds: Kind[], brands: string[], selection: Selection, email?: Email, problems: string[]}} View
 */

const brand = typedById('brand', HTMLSelectElement);
const language = typedById('language', HTMLSelectElement);
const width = typedById('width', HTMLSelectElement);
const languageNames = new Intl.DisplayNames('en', { type: 'language' });

/** @type {View | undefined} */
let shown;

/** @param {string} defaultLanguage */
function selected(defaultLanguage) {
  const [kind, query] = location.hash.replace(/^#\/?/, '').split('?');
  const options = new URLSearchParams(query);
  const narrow = options.has('width') ? options.get('width') === 'phone' : matchMedia('(max-width: 44rem)').matches;
  return { kind: kind || 'receipt', language: options.get('language') || defaultLanguage, width: narrow ? 'phone' : 'desktop', brand: options.get('brand') ?? '' };
}

/** @param {Selection} selection */
const urlOf = ({ kind, ...options }) => `#/${kind}?${new URLSearchParams(Object.entries(options).filter(([, value]) => value))}`;

/** @param {string} tag */
function nameOf(tag) {
  try {
    return languageNames.of(tag) ?? tag;
  } catch {
    return tag; // not a language tag: the URL was edited
  }
}

/** Such a text may name a file on the server or a setting. @param {string} text */
const technical = text => isSupport() ? 'An operator can see the details.' : text;

/**
 * Renders the selected example, and explains what is wrong with it.
 * @param {import('../live.js').Get} get
 * @param {Kind | undefined} kind
 * @param {Selection} selection
 * @returns {Promise<{email?: Email, problems: string[]}>}
 */
async function preview(get, kind, selection) {
  if (!kind) return { problems: [`There is no kind of email named “${selection.kind}”. Select one from the list.`] };
  const problems = [];
  if (kind.templateError) {
    const effect = kind.languages.length > 0
        ? 'Until the file is fixed, emails and this preview use the last valid templates.'
        : 'No email of this kind can be sent until the file is fixed.';
    problems.push(`Template error: ${technical(kind.templateError)}`, effect);
    if (kind.languages.length === 0) return { problems };
  }
  try {
    /** @type {Email} */
    const email = await get('/email/preview?' + new URLSearchParams({ kind: kind.name, locale: selection.language, brand: selection.brand }));
    if (email.language.split('-')[0] !== selection.language.split('-')[0]) {
      problems.push(`This kind has no templates in ${nameOf(selection.language)}, so recipients get it in ${nameOf(email.language)}.`);
    }
    if (kind.withoutExample.includes(email.language)) {
      problems.push('This preview has no example data. Save the body of a request as example.json in the kind’s folder.');
    }
    return { email, problems: [...problems, ...new Set(email.warnings.map(warning => `Warning: ${technical(warning)}`))] };
  } catch (problem) {
    if (problem instanceof RequestFailed && problem.status === 400) return { problems: [...problems, isSupport() ? 'This example cannot be shown. An operator can see why.' : problem.message] };
    throw problem;
  }
}

/** @param {import('../live.js').Get} get */
async function load(get) {
  const url = location.hash;
  /** @type {{kinds: Kind[], defaultLanguage: string, brands?: string[]}} */
  const { kinds, defaultLanguage, brands = [] } = await get('/email/kinds?' + new URLSearchParams({ brand: selected('').brand }));
  const selection = selected(defaultLanguage);
  const view = { kinds, brands, selection, ...await preview(get, kinds.find(kind => kind.name === selection.kind), selection) };
  if (location.hash === url && JSON.stringify(view) !== JSON.stringify(shown)) show(view);
}

/** @param {View} view */
function show(view) {
  const { kinds, brands, selection, email, problems } = view;
  shown = view;
  showKinds(kinds, selection);
  byId('kind').textContent = selection.kind;
  const own = kinds.find(kind => kind.name === selection.kind)?.languages ?? [];
  language.replaceChildren(...[...new Set([...own, selection.language])].map(tag => new Option(nameOf(tag), tag, false, tag === selection.language)));
  brand.replaceChildren(...[...new Set(['', ...brands, selection.brand])].map(name => new Option(name || 'Default', name, false, name === selection.brand)));
  byId('brand-option').hidden = brand.length === 1;
  width.value = selection.width;
  byId('problems').replaceChildren(...problems.length > 0 ? [element('div', 'problem', ...problems.map(text => element('p', '', text)))] : []);
  showTestResult('');
  byId('email').hidden = !email;
  if (email) showEmail(email, selection);
}

/**
 * @param {Kind[]} kinds
 * @param {Selection} selection
 */
function showKinds(kinds, selection) {
  setChildren(byId('kinds'), kinds.map(kind => {
    const item = Object.assign(link(kind.name, urlOf({ ...selection, kind: kind.name })), { id: `kind-${kind.name}` });
    item.ariaCurrent = kind.name === selection.kind ? 'true' : null;
    if (kind.templateError || kind.withoutExample.length > 0) {
      item.dataset.tone = kind.templateError ? 'bad' : 'wait';
      item.append(element('small', '', kind.templateError ? 'Template error' : 'No example data'));
    }
    return element('li', '', item);
  }));
}

/**
 * @param {Email} email
 * @param {Selection} selection
 */
function showEmail(email, selection) {
  byId('envelope').replaceChildren(definitions([
    ['Subject', element('strong', '', element('bdi', '', email.subject))],
    ['From', email.from],
    ['Reply to', email.replyTo],
    ['Files', email.attachments.map(file => file.name).join(', ')],
  ]));
  const frame = previewFrame(email.html);
  frame.addEventListener('load', () => fitHeight(frame));
  byId('stage').dataset.width = selection.width;
  byId('stage').replaceChildren(frame);
  byId('text').textContent = email.text;
}

/**
 * Fits the frame to its email whenever its width changes. An email may be as tall as its window, so other changes are ignored.
 * @param {HTMLIFrameElement} frame
 */
function fitHeight(frame) {
  let fitted = 0;
  const fit = () => {
    if (frame.offsetWidth === fitted) return;
    fitted = frame.offsetWidth;
    frame.style.height = `${frame.contentDocument?.documentElement.scrollHeight}px`;
  };
  frame.contentWindow?.addEventListener('resize', fit);
  fit();
}

/** @param {string} text */
function showTestResult(text, bad = false) {
  byId('test-result').textContent = text;
  byId('test-result').className = text && (bad ? 'problem' : 'notice');
  if (text) byId('test-result').scrollIntoView({ block: 'nearest' });
}

/** @param {Selection} selection */
async function sendTest({ kind, language: locale, brand: name }) {
  const send = typedById('test-send', HTMLButtonElement);
  const to = typedById('test-to', HTMLInputElement).value.trim();
  send.disabled = true;
  showTestResult('');
  try {
    const { accepted, answer, settings } = await request('POST', '/email/test', { to, kind, locale, brand: name || undefined });
    if (accepted) showTestResult(`The provider accepted the ${kind} email for ${to}.`);
    else showTestResult(`The test failed: ${answer}.${settings ? ` Check ${settings}.` : ''}`, true);
  } catch (problem) {
    const timedOut = problem instanceof Error && problem.cause instanceof DOMException && problem.cause.name === 'TimeoutError';
    showTestResult(timedOut ? 'The provider is slow to respond. The email may still arrive.' : messageOf(problem), true);
  } finally {
    send.disabled = false;
  }
}

byId('options').addEventListener('change', () => {
  if (shown) location.hash = urlOf({ kind: shown.selection.kind, language: language.value, width: width.value, brand: brand.value });
});
byId('test').addEventListener('submit', event => {
  event.preventDefault();
  if (shown) sendTest(shown.selection);
});
addEventListener('hashchange', refresh);
keepUpdated(load);
