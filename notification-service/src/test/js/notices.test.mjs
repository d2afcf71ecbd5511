// The wording of the pages' notices. NoticesTest runs this file; `node --test` runs it alone.
import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { otherSteps, otherStepsOfMany } from '../../main/resources/static/dead-letters/steps.js';
import { closingNotice, correctionNotice, rejectionNotice, resendNotice } from '../../main/resources/static/support/notices.js';

const NEW = 'siti@neu.example';
const CORRECTED = `The address was corrected to ${NEW}.`;
const NONE = 'No email was sent again.';
const OLD = 'An email may already have reached the old address.';
const MISSING = 'This email has still not reached the customer: Receipt.';
const QUEUED = 'Kabar queued 1 email to be sent again to the customer’s address.';

const email = (state, situation, facts) => ({ id: 'receipt', kind: 'receipt', resendOf: null, state, situation, ...facts });
const bounced = email('BOUNCED', 'BOUNCED');
const handled = email('BOUNCED', 'DISCARDED');
const replaced = email('BOUNCED', 'REPLACED');
const resend = (state, situation, facts) => email(state, situation, { id: 'resend', resendOf: 'receipt', ...facts });

let seconds = 0;
const step = (code, words, by, id = null) => ({ at: String(seconds++), step: code, plain: `${words} by ${by ?? 'the shop'}`, by, email: id });
const correctedBy = by => step('ADDRESS_CORRECTED', 'Address corrected', by);
const handledBy = by => step('OPERATED', 'Marked as handled', by, 'receipt');
const resentBy = by => step('SENT_AGAIN', 'Sent again', by, 'resend');

const change = (before, emails, steps, response, account = 'agent') => ({
  account, before: { emails: before, steps: [] }, after: { emails, steps, customer: 'o***@old.example', resent: 0, addressReplaced: false, ...response },
});
const success = (...sentences) => ({ text: sentences.join(' '), warning: false });
const warning = (...sentences) => ({ text: sentences.join(' '), warning: true });

describe('a correction', () => {
  const noticeOf = (...facts) => correctionNotice(change(...facts), NEW);

  for (const [account, by] of [['agent', 'agent'], ['agent@toko.example', 'a***@toko.example']]) {
    it(`takes its own steps for no other's, as ${account}`, () => assert.deepEqual(
        noticeOf([bounced], [replaced, resend('SENDING', 'WAITING', { mayHaveArrived: true })], [correctedBy(by), resentBy(account)], { resent: 1 }, account),
        success(CORRECTED, QUEUED)));
  }

  it('warns of a later Handled, and that the customer has no email', () => assert.deepEqual(
      noticeOf([bounced], [handled], [correctedBy('agent'), handledBy('sari')]),
      warning(CORRECTED, NONE, MISSING, 'Other steps: Marked as handled by sari.')));

  it('warns of a later Handled of the same account', () => assert.deepEqual(
      noticeOf([bounced], [handled], [correctedBy('agent'), handledBy('agent')]),
      warning(CORRECTED, NONE, MISSING, 'Other steps: Marked as handled by agent (your account).')));

  it('says that an email that was handled earlier has not arrived', () => assert.deepEqual(
      noticeOf([handled], [handled], [correctedBy('agent')]), warning(CORRECTED, NONE, MISSING)));

  for (const [state, situation, doubt] of [['WAITING', 'WAITING', []], ['SENDING', 'WAITING', [OLD]], ['SENT', 'SENT', []]]) {
    it(`does not deny a colleague's resend that is ${state}`, () => assert.deepEqual(
        noticeOf([bounced], [replaced, resend(state, situation)], [correctedBy('sari'), correctedBy('agent'), resentBy('sari')]),
        warning(CORRECTED, ...doubt, 'Other steps: Address corrected by sari; Sent again by sari.')));
  }

  for (const [name, after, sentences] of [
    ['waits', email('WAITING', 'WAITING'), []],
    ['was sent to the new address meanwhile', email('SENT', 'SENT'), []],
    ['is being sent', email('SENDING', 'WAITING'), [OLD]],
    ['waits after an unknown outcome', email('WAITING', 'WAITING', { mayHaveArrived: true }), [OLD]],
    ['was sent to either address', email('SENT', 'SENT', { duringCorrection: true }), [OLD]],
    ['was sent to the old address', email('DELIVERED', 'DELIVERED', { beforeCorrection: true }), [OLD]],
  ]) {
    it(`predicts nothing for a waiting email that now ${name}`, () => assert.deepEqual(
        noticeOf([email('WAITING', 'WAITING')], [after], [correctedBy('agent')]), success(CORRECTED, ...sentences)));
  }

  it('ignores the emails to other recipients', () => {
    const emails = [email('SENDING', 'WAITING', { otherRecipient: 'g***@toko.example' }), email('BOUNCED', 'BOUNCED', { id: 'copy', copyOf: 'receipt' })];
    assert.deepEqual(noticeOf(emails, emails, [correctedBy('agent')]), success(CORRECTED, NONE));
  });

  it('does not miss an email that was sent to a one-off address', () => {
    const emails = [replaced, resend('SENT', 'SENT', { redirected: true })];
    assert.deepEqual(noticeOf(emails, emails, [correctedBy('agent')]), success(CORRECTED, NONE));
  });

  for (const [by, steps] of [['sari', 'sari'], [null, 'the shop']]) {
    it(`is a warning if ${steps} has overtaken it`, () => assert.deepEqual(
        noticeOf([bounced], [replaced, resend('WAITING', 'WAITING')], [correctedBy('agent'), correctedBy(by), resentBy('agent')], { addressReplaced: true }),
        warning(`The address was corrected to ${NEW}, but another change replaced it. Check which address is right.`, `Other steps: Address corrected by ${steps}.`)));
  }

  it('is a warning if an erasure has overtaken it', () => assert.ok(noticeOf([], [], [correctedBy('agent')], { addressReplaced: true }).warning));

  it('does not call the address unchanged if the order could not be read', () => assert.deepEqual(
      noticeOf([bounced], [bounced], [], { addressReplaced: undefined }),
      warning(`Kabar accepted the address ${NEW}, but could not read the order afterwards. Check its emails.`)));

  it('keeps the dialog open for the same address', () => assert.throws(() => noticeOf([bounced], [bounced], []), /already has this address.*choose “Send again”/));

  it('names other steps even for the same address', () => assert.deepEqual(
      noticeOf([bounced], [handled], [handledBy('sari')]),
      warning('The order already had this address.', NONE, MISSING, 'Other steps: Marked as handled by sari.')));

  it('does not deny itself if only its resends were rejected', () => {
    const reason = 'The address was corrected, but the limit is reached.';
    const rejected = (...steps) => rejectionNotice(change([bounced], [bounced], steps), undefined, reason);
    assert.equal(rejected(correctedBy('agent')).warning, false);
    assert.deepEqual(rejected(correctedBy('agent'), handledBy('sari')), warning(reason, 'Other steps: Marked as handled by sari.'));
  });
});

describe('an action on an email', () => {
  const AGAIN = 'Kabar queued the email to be sent again to';
  const sent = (facts, steps, to) => resendNotice(change([bounced], [replaced, resend('WAITING', 'WAITING', facts)], steps), bounced, { key: 'resend', to });

  it('does not name the customer’s address, even if it was entered', () => {
    assert.deepEqual(sent({ resentTo: 'o***@old.example' }, [resentBy('agent')]), success(AGAIN, 'the customer’s address.'));
    assert.deepEqual(sent({}, [resentBy('agent')], NEW), success(AGAIN, 'the customer’s address.'));
  });

  it('names a one-off address', () => assert.deepEqual(sent({ redirected: true }, [resentBy('agent')], NEW), success(AGAIN, `${NEW}.`)));

  it('warns of a correction without naming an address', () => assert.deepEqual(
      sent({}, [resentBy('agent'), correctedBy('sari')]), warning(AGAIN, 'the customer’s address.', 'Other steps: Address corrected by sari.')));

  it('warns the colleague whose Handled has met a correction', () => assert.deepEqual(
      closingNotice(change([bounced], [handled], [correctedBy('sari'), handledBy('agent')]), bounced, 'OPERATED', 'Handled.'),
      warning('Handled.', 'Other steps: Address corrected by sari.')));

  it('warns of a later resend', () => assert.deepEqual(
      closingNotice(change([bounced], [replaced, resend('SENT', 'SENT')], [handledBy('agent'), resentBy('sari')]), bounced, 'OPERATED', 'Handled.'),
      warning('Handled.', 'Other steps: Sent again by sari.')));

  it('names the first request after a lost response', () => assert.deepEqual(
      closingNotice(change([bounced], [handled], [handledBy('agent')], { unchanged: true }), bounced, 'OPERATED', 'Handled.'),
      warning('This request changed nothing.', 'Other steps: Marked as handled by agent (your account).')));

  it('keeps the reason for a rejection if only the address has changed', () => assert.equal(
      rejectionNotice(change([bounced], [bounced], [correctedBy('sari')]), bounced, 'Too many.').warning, false));
});

describe('an action on dead letters', () => {
  const at = second => new Date(second * 1000).toISOString();
  const details = (id, ...history) => ({ letter: { id, lastFailedAt: at(5) }, history: history.map(([second, operator, action]) => ({ at: at(second), operator, action })) });
  const before = details(7, [1, 'sari', 'REPLAY']);
  const after = (...history) => details(7, [1, 'sari', 'REPLAY'], ...history);

  it('finds its own step before a colleague’s', () => assert.equal(
      otherSteps(before, after([6, 'agent', 'REPLAY'], [7, 'sari', 'DISCARD']), 'agent', 'REPLAY'), 'Other steps: sari discarded it.'));

  it('does not take a colleague’s step for a replay that has none', () => assert.equal(
      otherSteps(before, after([6, 'sari', 'REPLAY']), 'agent', 'REPLAY'), 'Other steps: sari replayed it.'));

  it('names the first request after a lost response', () => assert.equal(
      otherSteps(before, after([6, 'agent', 'DISCARD']), 'agent'), 'Other steps: agent (your account) discarded it.'));

  it('ignores views and automatic retries', () => assert.equal(
      otherSteps(before, after([6, 'sari', 'SHOW'], [7, 'kabar', 'REDRIVE'], [8, 'agent', 'DISCARD']), 'agent', 'DISCARD'), ''));

  it('groups the steps that have followed the count of a bulk action', () => assert.equal(
      otherStepsOfMany([after([7, 'sari', 'DISCARD']), details(8, [7, 'sari', 'DISCARD']), details(9, [8, 'agent', 'DISCARD'])], at(6), 'agent', true),
      'Other steps include: sari discarded it (dead letters 7, 8).'));
});
