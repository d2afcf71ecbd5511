// Turns a Nodemailer message into rows of Kabar's table kabar_outbox. Requires Node.js 26 and Nodemailer 11.4.
import { createHmac, hash, randomUUID } from 'node:crypto';
import type { MailDefaults, PluginFunction, SendMailOptions, TransportOptions } from 'nodemailer';
import Mailer from 'nodemailer/lib/mailer';
import StreamTransport from 'nodemailer/lib/stream-transport';

/** Copy these from your transporter: both arguments of `createTransport` without the server, and the plugins of `use`. */
export const settings: Settings = {
  options: {}, // such as { disableFileAccess: true, disableUrlAccess: true }
  defaults: {}, // such as { from: 'Toko Sari <shop@shop.example>' }
  plugins: { compile: [], stream: [] }, // such as compile: [hbs(templateOptions)]
};

interface Settings {
  options: TransportOptions;
  defaults: MailDefaults;
  plugins: Record<'compile' | 'stream', PluginFunction[]>;
}

/** The columns that an application inserts. */
export interface OutboxRow {
  type: 'email';
  payload: string;
  reference_digest: string | null;
}

const MAX_BYTES = 7 * 1024 * 1024;
const LABELS = ['Key', 'Kind', 'Reference', 'Secret', 'Customer', 'Brand'] as const;

type Labels = Partial<Record<(typeof LABELS)[number], string>>;

/**
 * Returns one row per recipient, which the caller must insert in its own transaction. Nothing is sent until then.
 *
 * @throws if the email has no recipient, has a template that no plugin compiles, exceeds 7 MiB,
 *   or has `X-Kabar-Key` while `KABAR_KEY_SALT` is not set
 */
export async function outboxRows(mail: SendMailOptions): Promise<OutboxRow[]> {
  const { mime, recipients, labels } = await compose(mail);
  if (recipients.length === 0) {
    throw new Error('The email has no recipient.');
  }
  if (mime.length > MAX_BYTES) {
    throw new RangeError(`The email has ${mime.length} bytes, and Kabar accepts at most ${MAX_BYTES}.`);
  }
  if (mail.raw && /^x-kabar-/im.test(mime.toString('latin1', 0, mime.indexOf('\r\n\r\n')))) {
    throw new Error('Move the X-Kabar headers from the raw message to the option "headers".');
  }
  const fields = {
    kind: labels.Kind,
    reference: labels.Reference,
    customerEmail: labels.Customer,
    brand: labels.Brand,
    secret: /^(0|false|no)$/i.test(labels.Secret ?? 'no') ? undefined : true,
    message: { mime: mime.toString('base64') },
  };
  return [...Map.groupBy(recipients, (to) => to.toLowerCase())].map(([address, [to]]) => ({
    type: 'email',
    payload: asciiJson({ key: labels.Key ? keyFor(labels.Key, address) : randomUUID(), to, ...fields }),
    reference_digest: labels.Reference ? hash('sha256', labels.Reference) : null,
  }));
}

async function compose(mail: SendMailOptions): Promise<{ mime: Buffer; recipients: string[]; labels: Labels }> {
  const recipients: string[] = [];
  const labels: Labels = {};
  // Unlike createTransport, this connects to no mail server that the options name.
  const writer = new Mailer(new StreamTransport({ buffer: true, newline: 'windows' }), settings.options, settings.defaults);
  for (const step of ['compile', 'stream'] as const) {
    settings.plugins[step].forEach((plugin) => writer.use(step, plugin));
  }
  writer.use('compile', rejectUncompiled);
  writer.use('stream', ({ message }, next) => {
    // Nodemailer would drop an invalid address, or throw and roll back the order. With a row, Kabar reports it.
    recipients.push(...message.getEnvelope().to, ...message.getRefusedAddresses().to);
    message.setEnvelope({});
    message.setHeader('Bcc', ''); // each recipient's row stores the whole message
    for (const name of LABELS) {
      labels[name] = textOf(message.getHeader(`X-Kabar-${name}`));
    }
    next();
  });
  const { message } = await writer.sendMail(mail);
  return { mime: message as Buffer, recipients, labels };
}

/** Nodemailer ignores the options of a missing plugin, and would write a blank email. */
const rejectUncompiled: PluginFunction = ({ data }, next) => {
  const [source] = Object.entries(data).find(([name, value]) => value && /template|markdown/i.test(name)) ?? [];
  const text = settings.plugins.compile.length > 0 && data.text; // without a plugin, it is at most the template's alternative
  const compiled = data.html || text || data.raw || data.amp || data.alternatives?.length;
  next(source && !compiled ? new Error(`The email has "${source}", but no plugin has compiled it. Add the plugin to settings in kabar.ts.`) : null);
};

/** Neither `false`, as from `condition && key`, nor "[object Object]" may become a key that all emails share. */
function textOf(header: unknown): string | undefined {
  const value = header instanceof Object && 'value' in header ? header.value : header;
  const text = String(value).trim();
  if (text === '[object Object]') {
    throw new TypeError('The value of an X-Kabar header must be a string or a number.');
  }
  return value === undefined || value === null || value === false || text === '' ? undefined : text.toWellFormed();
}

/** Never change this: a repeated email would get a new key, and be sent again. */
function keyFor(key: string, address: string): string {
  const salt = process.env.KABAR_KEY_SALT;
  if (!salt) {
    throw new Error('An email with X-Kabar-Key requires KABAR_KEY_SALT. Set it to the output of "openssl rand -hex 16".');
  }
  return `${key}-${createHmac('sha256', salt).update(`kabar ${key} ${address}`).digest('hex').slice(0, 16)}`;
}

/** Every database encoding can store ASCII. */
function asciiJson(value: object): string {
  return JSON.stringify(value).replace(/[^ -~]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);
}
