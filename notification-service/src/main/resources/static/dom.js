// Builds and finds elements. Strings always become text nodes, never markup.

/** @typedef {Node | string} Content */

/**
 * @template {Element} T
 * @param {string} id
 * @param {new () => T} type
 * @returns {T}
 */
export function typedById(id, type) {
  const found = document.getElementById(id);
  if (!(found instanceof type)) throw new Error(`The page has no ${type.name} with the ID ${id}`);
  return found;
}

/** @param {string} id */
export const byId = id => typedById(id, HTMLElement);

/**
 * @template {keyof HTMLElementTagNameMap} Name
 * @param {Name} name
 * @param {string} [className]
 * @param {Content[]} content
 */
export function element(name, className, ...content) {
  const made = document.createElement(name);
  if (className) made.className = className;
  made.append(...content);
  return made;
}

/**
 * @param {string} label
 * @param {() => unknown} act
 */
export function button(label, act, className = '') {
  const made = element('button', className, label);
  made.type = 'button';
  made.addEventListener('click', act);
  return made;
}

/**
 * @param {Content} label
 * @param {string} href
 */
export const link = (label, href, className = '') => Object.assign(element('a', className, label), { href });

/**
 * Leaves equal content in place, so that an update keeps the focus and the user's selection.
 * @param {Element | null} parent
 * @param {Content[]} content
 */
export function setContent(parent, ...content) {
  const next = element('div', '', ...content);
  if (parent?.innerHTML !== next.innerHTML) parent?.replaceChildren(...next.childNodes);
}

/**
 * Replaces the children, except one whose replacement has the same data-key: it keeps what the user has revealed. The focus follows its ID.
 * @param {HTMLElement} parent
 * @param {HTMLElement[]} children
 */
export function setChildren(parent, children) {
  const focused = parent.querySelector(':focus')?.id;
  const shown = [...parent.children];
  const wanted = children.map(child => shown.find(each => each.getAttribute('data-key') === child.dataset.key) ?? child);
  for (const child of shown) if (!wanted.includes(child)) child.remove();
  for (const [position, child] of wanted.entries()) if (parent.children[position] !== child) parent.insertBefore(child, parent.children[position] ?? null);
  if (focused) document.getElementById(focused)?.focus({ preventScroll: true });
}

/** @param {[string, Content | false | null | undefined][]} pairs terms and values; a pair without a value is omitted */
export const definitions = pairs => element('dl', '',
    ...pairs.flatMap(([term, value]) => value ? [element('dt', '', term), element('dd', '', value)] : []));

/** @param {string} text stays in view until it is replaced; an empty one hides the notice */
export function notify(text, bad = false) {
  const notice = byId('notice');
  if (notice.textContent !== text) notice.textContent = text; // a screen reader announces every assignment
  notice.className = bad ? 'notice bad' : 'notice';
  notice.hidden = !text;
}

const NOTICE_MILLIS = 8000;

/** @param {string} success disappears after a while, because it covers a part of the page */
export function announce(success) {
  notify(success);
  setTimeout(() => byId('notice').textContent === success && notify(''), NOTICE_MILLIS);
}

/** @param {unknown} problem */
export const messageOf = problem => problem instanceof Error ? problem.message : String(problem);

/** @param {unknown} problem */
export const showProblem = problem => notify(messageOf(problem), true);
