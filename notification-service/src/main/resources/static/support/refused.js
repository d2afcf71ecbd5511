// The note about refused emails, on the list and the overview.
import { plural } from '../format.js';

/** @param {number} [count] version 0.8.0 omits it */
export function showRefused(count = 0) {
  for (const link of document.querySelectorAll('.refused a')) {
    link.textContent = `${plural(count, 'email')} ${count === 1 ? 'was refused and is' : 'were refused and are'} being retried.`;
    link.parentElement?.toggleAttribute('hidden', count === 0);
  }
}
