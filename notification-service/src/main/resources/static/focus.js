// Keeps the keyboard's focus nearby when its element is disabled, hidden or removed, and returns it if the element becomes usable again.

/** The last focused element with its ancestors, for each dialog and for the page (null). @type {Map<Element | null, HTMLElement[]>} */
const paths = new Map();

/** The ancestor that has the focus instead. @type {HTMLElement | undefined} */
let substitute;

/** @param {Element} element */
const isUsable = element => element.checkVisibility() && !element.matches(':disabled');

addEventListener('focusin', event => {
  if (event.target === substitute) return;
  const path = event.composedPath().filter(each => each instanceof HTMLElement);
  paths.set(path[0].closest('dialog'), path);
  substitute = undefined;
});

/** @param {MutationRecord[]} changes */
function keepFocus(changes) {
  const active = document.activeElement ?? document.body;
  if (active !== document.body && active !== substitute && isUsable(active)) return;
  const path = paths.get([...document.querySelectorAll('dialog[open]')].at(-1) ?? null) ?? [];
  const nearest = path.find(isUsable);
  const leftByUser = nearest === path[0] && !substitute && !changes.some(change => change.target instanceof HTMLDialogElement);
  if (!nearest || nearest === active || leftByUser) return;
  substitute = nearest === path[0] ? undefined : nearest;
  if (nearest.tabIndex < 0) nearest.tabIndex = -1;
  nearest.focus({ preventScroll: true });
}

new MutationObserver(keepFocus).observe(document.body, { subtree: true, childList: true, attributeFilter: ['disabled', 'hidden', 'open'] });
