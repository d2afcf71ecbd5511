package id.kabar.notification.support;

/** Why an email is waiting, and until when, in the words of support staff. */
enum Delay {
  PROVIDER_RESPONSE("It is being sent right now."),
  QUEUE("It is in the queue, and is sent after the emails ahead of it."),
  EARLIER_EMAIL("It waits until an earlier email of this order has been sent."),
  NEXT_ATTEMPT("It has not been sent yet, and Kabar will try again automatically."),
  PAUSE("Sending is paused, so it waits until an operator resumes it."),
  RATE_LIMIT(
      "The email provider limits how much the shop may send, so it waits until the provider allows more."),
  ACCOUNT(
      "The email provider rejects the shop's account, so it waits until an operator has fixed that."),
  OUTAGE("The email provider is unavailable, so it waits until the provider is back."),
  TEMPLATES("It waits until the shop has added working templates for this kind of email."),
  LEDGER_CHECK("It waits until Kabar has checked its record of sent emails."),
  RECOVERY("It was lost before it was queued, and waits until Kabar has recovered it."),
  PUBLICATION(
      "It has not reached the queue yet; if this lasts more than a few minutes, ask an operator.");

  private final String sentence;

  Delay(String sentence) {
    this.sentence = sentence;
  }

  String sentence() {
    return sentence;
  }
}
