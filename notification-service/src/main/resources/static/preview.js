// Shows an email's HTML without giving it access to the page.
import { element } from './dom.js';
import { root } from './session.js';

/**
 * Returns a frame in which scripts, forms and links do nothing.
 * @param {string} html
 * @param {boolean} message whether to block remote images too
 */
export function previewFrame(html, title = 'Email preview', message = false) {
  const frame = element('iframe');
  frame.title = title;
  frame.sandbox.add('allow-same-origin'); // lets this page fill the frame; scripts stay disabled
  frame.src = `${root}/preview.html${message ? '?message' : ''}`;
  frame.addEventListener('load', () => {
    const email = frame.contentDocument;
    if (!email?.defaultView) return;
    email.addEventListener('click', event => event.preventDefault());
    // The frame's own parser applies the frame's security policy, which allows inline styles.
    email.documentElement.replaceWith(new email.defaultView.DOMParser().parseFromString(html, 'text/html').documentElement);
  }, { once: true });
  return frame;
}
