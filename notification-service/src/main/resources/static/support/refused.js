// The note about refused emails, on the list and the overview.
import { plural } from '../format.js';

/** @param {number} count */
export function showRefused(count) {
  for (const link of document.querySelectorAll('.refused a')) {
    link.textContent = `${plural(count, 'email')} ${count === 1 ? 'was refused and is' : 'were refused and are'} being retried.`;
    link.parentElement?.toggleAttribute('hidden', count === 0);
  }
}
