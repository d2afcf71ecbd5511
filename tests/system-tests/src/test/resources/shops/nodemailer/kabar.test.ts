// Leaves its committed rows in the table, where MailTransportsIT lets Kabar deliver them.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { pushSchema } from 'drizzle-kit/api';
import { sql, TransactionRollbackError } from 'drizzle-orm';
import { drizzle } from 'drizzle-orm/node-postgres';
import { pgSequence } from 'drizzle-orm/pg-core';
import { Kysely, PostgresDialect } from 'kysely';
import type { PluginFunction, SendMailOptions } from 'nodemailer';
import pg from 'pg';
import { outboxRows, settings, type OutboxRow } from './kabar.ts';

interface Payload {
  key: string;
  to: string;
  secret?: boolean;
  message?: { mime: string };
}

assert.ok(process.env.KABAR_TEST_DATABASE_URL, 'Set KABAR_TEST_DATABASE_URL to a scratch database.');
const pool = new pg.Pool({ connectionString: process.env.KABAR_TEST_DATABASE_URL, allowExitOnIdle: true });

const readme = readFileSync('integrations/recipes/README.md', 'utf8');
const address = (name: string) => `node-${name}@customers.kabar.example`;

function email(name: string, options: SendMailOptions = {}): SendMailOptions {
  return { from: 'Toko Sari <shop@shop.example>', to: address(name), subject: 'Hello', text: 'Dear Sari 🌸', ...options };
}

async function payloads(options: SendMailOptions): Promise<Payload[]> {
  return (await outboxRows(email('ani', options))).map((row) => JSON.parse(row.payload) as Payload);
}

async function mime(options: SendMailOptions): Promise<string> {
  return atob((await payloads(options))[0].message!.mime);
}

async function sendWithDrizzle(mail: SendMailOptions, end: 'commit' | 'rollback' = 'commit'): Promise<void> {
  const rows = await outboxRows(mail);
  await drizzle(pool).transaction(async (tx) => {
    for (const { type, payload, reference_digest } of rows)
      await tx.execute(sql`insert into kabar_outbox (type, payload, reference_digest) values (${type}, ${payload}, ${reference_digest})`);
    if (end === 'rollback') tx.rollback();
  });
}

await test('Drizzle rolls back an email', async () => {
  await assert.rejects(sendWithDrizzle(email('rollback'), 'rollback'), TransactionRollbackError);
});

await test('Drizzle inserts a repeated key with Cc and Bcc, and a secret', async () => {
  const copies = { cc: address('cc'), bcc: address('bcc'), headers: { 'X-Kabar-Key': 'node-1042' } };
  await sendWithDrizzle(email('to', copies));
  await sendWithDrizzle(email('TO', copies));
  await sendWithDrizzle(email('secret', { headers: { 'X-Kabar-Secret': true } }));
});

await test('pg inserts an email that the PHP package has sent', async () => {
  const headers = { 'x-kabar-key': 'upgrade-1', 'X-Kabar-Kind': 'note', 'X-Kabar-Reference': 0 };
  const rows = await outboxRows(email('', { to: 'Php-Keys@customers.kabar.example', headers }));
  const client = await pool.connect();
  try {
    for (const { type, payload, reference_digest } of rows)
      await client.query('insert into kabar_outbox (type, payload, reference_digest) values ($1, $2, $3)', [type, payload, reference_digest]);
  } finally {
    client.release();
  }
});

await test('Kysely inserts an email', async () => {
  const rows = await outboxRows(email('kysely'));
  await new Kysely<{ kabar_outbox: OutboxRow }>({ dialect: new PostgresDialect({ pool }) }).transaction().execute(async (trx) => {
    await trx.insertInto('kabar_outbox').values(rows).execute();
  });
});

await test('the README shows these inserts', () => {
  const source = readFileSync(import.meta.filename, 'utf8').replace(/\s+/g, ' ');
  const shown = [...readme.matchAll(/^\/\/ (?:pg|Drizzle|Kysely)\b.*\n((?:.+\n)+)/gm)];

  assert.equal(shown.length, 3);
  for (const [, insert] of shown) assert.ok(source.includes(insert.replace(/\s+/g, ' ')), insert);
});

await test("drizzle-kit push leaves the table alone with the README's lines", async () => {
  const schema = Object.fromEntries(readme.matchAll(/pgSequence\('(\w+)'\)/g).map(([, name]) => [name, pgSequence(name)]));
  const filter = [...readme.matchAll(/tablesFilter: \['(.+)'\]/g)].map(([, pattern]) => pattern);
  const changes = async (...plan: [typeof schema, string[]]) =>
    (await pushSchema(plan[0], drizzle(pool), ['public'], plan[1])).statementsToExecute.filter((it) => it.includes('kabar_outbox'));

  assert.match((await changes({}, [])).join(), /DROP TABLE "kabar_outbox"/);
  assert.deepEqual(await changes(schema, filter), []);
});

await test('throws for a template that no plugin has compiled', async () => {
  for (const source of ['template', 'text_template', 'templateName', 'markdown']) {
    await assert.rejects(payloads({ text: undefined, [source]: 'receipt' }), new RegExp(`"${source}".*settings`));
    await assert.rejects(payloads({ text: 'See the HTML version.', [source]: 'receipt' }), /settings/);
    assert.match(await mime({ text: undefined, html: '<p>Rendered', [source]: 'receipt' }), /Rendered/);
  }
  assert.match(await mime({ text: undefined }), /^Subject: Hello/m);
});

await test("applies the shop's plugins", async (context) => {
  const render: PluginFunction = ({ data }, next) =>
    setImmediate(() => {
      data.html = '<p>Rendered';
      next();
    });
  const copy: PluginFunction = ({ message }, next) => {
    message.setHeader('Bcc', 'archive@example.com').setHeader('X-Kabar-Secret', 'true');
    next();
  };
  context.mock.property(settings, 'plugins', { compile: [render], stream: [copy] });
  const mail = { text: undefined, template: 'receipt' };

  assert.match(await mime(mail), /Rendered/);
  assert.deepEqual((await payloads(mail)).map(({ to, secret }) => [to, secret]), [[address('ani'), true], ['archive@example.com', true]]);
});

await test("applies the shop's defaults", async (context) => {
  context.mock.property(settings, 'defaults', { replyTo: 'help@shop.example', headers: { 'X-Kabar-Secret': 'true' } });

  assert.match(await mime({}), /^Reply-To: help@shop.example/m);
  assert.equal((await payloads({}))[0].secret, true);
});

await test("applies the shop's limits, and ignores its mail server", async (context) => {
  const file = { attachments: [{ path: import.meta.filename }] };
  assert.match(await mime(file), /kabar.test.ts/);
  const server = new URL(process.env.KABAR_TEST_DATABASE_URL!).host; // the tests' own, in case the recipe connects
  const smtp = { url: `smtp://${server}`, greetingTimeout: 1000, pool: true, disableFileAccess: true, disableUrlAccess: true };
  context.mock.property(settings, 'options', smtp);

  await assert.rejects(payloads(file), /File access rejected/);
  await assert.rejects(payloads({ attachments: [{ href: `http://${server}/` }] }), /Url access rejected/);
  assert.equal((await payloads({})).length, 1);
});

await test('overlapping calls keep their own recipients', async () => {
  const names = ['a', 'b', 'c'].map(address);

  assert.deepEqual((await Promise.all(names.map((to) => payloads({ to })))).flat().map((row) => row.to), names);
});

await test('headers become fields, in ASCII', async () => {
  const headers = [
    { key: 'X-Kabar-Key', value: ' 注文  2 ' },
    { key: 'x-kabar-reference', value: { prepared: true, value: ' 注文 ' } },
    { key: 'X-Kabar-Kind', value: 'note' },
    { key: 'X-Kabar-Secret', value: 'TRUE' },
    { key: 'X-Kabar-Customer', value: 'budi@example.com' },
    { key: 'X-Kabar-Brand', value: 'tea' },
  ];
  const [row] = await outboxRows(email('', { to: 'Sari <Sari@example.com>', headers }));
  const payload = JSON.parse(row.payload) as Payload;
  delete payload.message;

  assert.match(row.payload, /^[ -~]+$/);
  // The key and the digest are those of the PHP package.
  assert.equal(row.reference_digest, '266125ddb97f1877b7dbff6bf88d9d0d0b5e4fb2f8ec473c395fd467df352e9b');
  assert.deepEqual(payload, {
    key: '注文  2-3192561dd194626e',
    to: 'Sari@example.com',
    kind: 'note',
    reference: '注文',
    secret: true,
    customerEmail: 'budi@example.com',
    brand: 'tea',
  });
});

await test('a blank header counts as absent', async () => {
  for (const value of ['', ' ', false, null, undefined]) {
    const mail = { headers: { 'X-Kabar-Key': value, 'X-Kabar-Reference': value, 'X-Kabar-Secret': value } };
    const [[first], [second]] = [await payloads(mail), await payloads(mail)];

    assert.deepEqual(Object.keys(first), ['key', 'to', 'message']);
    assert.notEqual(first.key, second.key);
  }
});

await test('a secret can be switched off', async () => {
  for (const value of [0, 'False', 'no']) {
    assert.equal((await payloads({ headers: { 'X-Kabar-Secret': value } }))[0].secret, undefined);
  }
});

await test('each mailbox gets one row, which does not name the Bcc', async () => {
  const rows = await payloads({ to: 'Ani@example.com', cc: 'ani@example.com', bcc: 'budi@example.com' });

  assert.deepEqual(rows.map((row) => row.to), ['Ani@example.com', 'budi@example.com']);
  assert.doesNotMatch(atob(rows[0].message!.mime), /budi@|bcc:/i);
});

await test('an invalid address gets a row, so that Kabar reports it', async () => {
  for (const to of ['ani@example.com@example.net', 'Ani']) {
    assert.deepEqual((await payloads({ to })).map((row) => row.to), [to]);
    assert.equal((await payloads({ to, cc: address('cc') })).length, 2);
  }
});

await test('only a key requires the salt', async (context) => {
  context.mock.property(process, 'env', { KABAR_KEY_SALT: '' });

  await assert.rejects(payloads({ headers: { 'X-Kabar-Key': '1' } }), /requires KABAR_KEY_SALT/);
  assert.equal((await payloads({})).length, 1);
});

await test('throws for an email that Kabar would not send as intended', async () => {
  const raw = (bytes: number) => ({ raw: 'Subject: Hello\r\n\r\n'.padEnd(bytes - 2, 'x') + '\r\n' });

  assert.equal((await payloads(raw(7 * 1024 * 1024))).length, 1);
  await assert.rejects(payloads(raw(7 * 1024 * 1024 + 1)), /at most 7340032/);
  await assert.rejects(payloads({ to: [] }), /no recipient/);
  await assert.rejects(payloads({ headers: { 'X-Kabar-Key': { name: 'order' } } }), /string or a number/);
  await assert.rejects(payloads({ raw: 'X-Kabar-Key: 1\n\nHello' }), /option "headers"/);
});
