// The dialog that shows a rendered email.
import { byId, typedById } from '../dom.js';
import { previewFrame } from '../preview.js';
import { attachmentsOf } from './words.js';

const dialog = typedById('preview', HTMLDialogElement);

/** @param {import('./types.js').Preview} email */
export function showPreview({ subject, text, html, attachments, message }) {
  byId('preview-html').replaceChildren(previewFrame(html, undefined, message));
  byId('preview-subject').textContent = `Subject: ${subject}`;
  byId('preview-attachments').textContent = attachmentsOf(attachments);
  byId('preview-text').textContent = text;
  dialog.showModal();
}

byId('preview-close').addEventListener('click', () => dialog.close());
