// The dialog that shows a rendered email.
import { byId, typedById } from '../dom.js';
import { previewFrame } from '../preview.js';
import { decoded } from './route.js';
import { attachmentsOf } from './words.js';

/** An email can show one large image any number of times. */
const MAX_IMAGE_CHARACTERS = 30_000_000;

/**
 * Replaces the cid: URLs in attributes and styles. They may be percent-encoded.
 * @param {string} html
 * @param {Map<string, string>} images
 */
function withImages(html, images) {
  let room = MAX_IMAGE_CHARACTERS;
  return html.replace(/(?<=[="'(;] ?)cid:((?:&amp;|[^\s"'<>)&]){1,800})/gi, (url, id) => {
    const image = images.get(id) ?? images.get(decoded(id.replaceAll('&amp;', '&'))) ?? url;
    return (room -= image.length) > 0 ? image : url;
  });
}

/** @param {import('./types.js').Preview} email */
export function showPreview({ subject, text, html, attachments, message, images }) {
  byId('preview-html').replaceChildren(html && previewFrame(withImages(html, new Map(Object.entries(images))), undefined, message));
  byId('preview-plain').toggleAttribute('open', !html);
  byId('preview-title').textContent = subject;
  byId('preview-attachments').textContent = attachmentsOf(attachments);
  byId('preview-text').textContent = text;
  typedById('preview', HTMLDialogElement).showModal();
}
