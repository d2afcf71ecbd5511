package id.kabar.notification.provider;

import java.util.regex.Pattern;

/**
 * The one table of what replies mean, and whom they blame. The first matching row decides.
 *
 * <p>Servers reuse a mailbox's codes and words for the sender, and a wrongly blamed recipient loses
 * an email. Clear evidence against the sender therefore comes first, then clear evidence against
 * the recipient, and then the hints. The enhanced status codes are those of RFC 3463 and its
 * registry.
 */
public enum Meaning {
  // The provider did not try. SES reports that with the status of an unknown mailbox.
  UNSUBSCRIBED(
      Blame.RECIPIENT,
      "unsubscribed ?(address|recipient)\\b|group unsubscribe",
      "\\b(recipient|user|address|contact) (has |is )?(unsubscribed|opted.out)"),
  SUPPRESSED(
      Blame.RECIPIENT,
      "suppress",
      "marked as inactive|ManuallyDeactivated", // Postmark
      "(Bounced|Spam Reporting) Address"), // SendGrid

  // These two may also name a limit.
  SIZE_OR_FILE(
      Blame.MESSAGE,
      status("2.3|3.4|6.7"),
      "(message|e?mail|file|request|entity|payload)\\b.{0,20}\\btoo (large|big)",
      "(message|e?mail|file) (size|length)|size of (your |the )?(message|e?mail)",
      "attachment|file ?(type|name|extension)|\\bbanned:",
      "content presents a potential.{0,20}security issue"),
  MAILBOX_BUSY(Blame.RECIPIENT, "is receiving (e?mail|too)|receive limit"),

  SENDING_LIMIT(
      Blame.SENDER,
      "(hourly|daily|monthly|sending|relay|outgoing|outbound)\\b.{0,20}\\b(limit|quota)",
      "\\b(send|submission) ?(limit|quota)|\\bcredits\\b|(per|/) ?(hour|day|month)\\b"),
  RATE_LIMIT(
      Blame.SENDER,
      "\\brate.?limit|throttl|too (fast|quickly)|concurrent connections",
      "too (many|much) (e?mail|message|request|connection|concurrent)"),
  DOMAIN_AUTHENTICATION(
      Blame.SENDER, status("7.2[0-467]|7.509|7.515"), "\\b(spf\\b|dkim\\b(?!-signature)|dmarc)"),
  ACCOUNT(
      Blame.SENDER,
      status("1.[78]|7.[89]|7.11"),
      "sender (domain|identity|signature|verif|denied|(is )?not)|send ?as ?denied",
      "sender address rejected: (domain not found|need fully|not owned|user unknown)",
      "(invalid|unknown|unauthorized|unverified) [`'\"]?(sender|from)",
      "\\bfrom[`'\"]? (address|field|header|parameter|domain)",
      "relay(ing)? (access )?(denied|not)|(unable|permitted|allowed) to relay",
      "helo command|not verified|authentication|not logged in|api key|starttls",
      "(sending|your account)\\b.{0,20}\\b(paused|suspended|disabled)"),
  /** Microsoft 365. At other servers, 5.7.30 has other meanings, such as REQUIRETLS. */
  PASSWORDS_DISABLED(Blame.SENDER, status("7.139"), status("7.30") + " basic authentication"),
  /**
   * The rest of the reply may describe a limit: Postfix puts such words before any policy's text.
   */
  SENDER_REJECTED(Blame.SENDER, "sender (address|rejected)|client host|authenticat"),
  SENDERS_OWN(
      Blame.SENDER,
      "send(er('s)?|ing) (domain|mailbox|user|quota)|your mailbox|for sending|return.path",
      "submission|too many \\w+ recipients"),
  REPUTATION(Blame.SENDER, "reputation|bl[ao]ck.?list|blocked using|spamhaus|\\b(r|dns)bl\\b"),

  /** Kabar adds these words to a stored reply that blamed several recipients in a row. */
  COMMON(Blame.NOBODY, Reply.COMMON),

  /** Reply code 552 alone is not enough: servers also use it for an email that is too large. */
  MAILBOX_FULL(
      Blame.RECIPIENT,
      status("2.2"),
      "(mail ?box|inbox|mail ?folder).{0,20}(full\\b|quota|storage|size limit)",
      "(user|recipient|reach) (is )?over ?quota"),
  ADDRESS_UNKNOWN(
      Blame.RECIPIENT,
      "\\b(unknown|no such|invalid|not a valid|bad|non-?existent)[ -](local )?(user\\b|recipient|mailbox|local part)",
      "\\b(user|mailbox|addressee|recipient( address)?) (is |was )?(unknown|not (found|known|recognized)|invalid)",
      "\\b(user|mailbox|recipient|address|email account)\\b.{0,30}\\bdoes ?n.t exist",
      "\\bno mailbox\\b|not our (user|customer)|user does ?n.t have an? \\S* ?account",
      "unroute?able address|recipient address rejected: (need fully|undeliverable)",
      "5\\.4\\.1 (\\S+ )?recipient address rejected", // Microsoft 365
      "(invalid|error parsing) [`']to[`']|[`'\"]to[`'\"] (field|address|parameter|must)",
      "\\.to\\.\\d.{0,20}does not contain a valid address", // SendGrid's API
      "\\bBadEmailAddress$|(?-i:\\bInvalid( Address)?$)"), // Postmark and SendGrid
  MAILBOX_DISABLED(
      Blame.RECIPIENT,
      "5\\.2\\.1 .{0,80}(disabled|inactiv)",
      "(inactive|disabled) (user|recipient|mailbox)|recipient address rejected: inactive",
      "(recipient('s)?( account)?|reach) (is )?(disabled|inactive|blocked|suspended)"),

  CONTENT(
      Blame.MESSAGE,
      "\\b(spam|unsolicited|virus|phishing|malware)\\b(?!\\.\\w)|content ?rejected|(bad|banned) content",
      "(Spam|Virus)Notification|(?-i:\\bContent$)"), // Postmark and SendGrid
  BLOCKED(Blame.SENDER, "\\bblocked\\b"),
  SESSION(
      Blame.SENDER,
      "authentication (is )?(required|failed)|not (logged in|authenticated)|credentials",
      "starttls|client host|\\bhelo\\b|relay(ing)? (access )?denied|blocked using|bl[ao]cklist"),
  SENDERS_HOST(Blame.SENDER, "reverse (dns|lookup)|\\b(ptr|rdns|ehlo|from:)|your (ip|domain|host)"),

  LIMIT(Blame.SENDER, "\\blimit(ed|s)?\\b|too many"),

  DOMAIN_UNKNOWN(
      Blame.RECIPIENT,
      status("1.2|1.10"),
      "recipient address rejected: domain not found|unroute?able (mail )?domain|\\b(no|null) ?mx\\b"),
  BAD_DESTINATION(Blame.RECIPIENT, status("1.[12346]|1.10")),
  POLICY(Blame.SENDER, "\\b(sender|polic(y|ies)|ip|abuse|complaints?|not accept)\\b|spoof"),
  MAILBOX_STATUS(Blame.RECIPIENT, status("2.1")),
  GREYLISTING(Blame.NOBODY, "gr[ae]y[ -]?list|4\\.7\\.1:? (please )?try again later"),
  TRY_LATER(Blame.NOBODY, "try (again )?later|temporar"),
  /** These are the standard words for any 550, so they need a status that concerns a mailbox. */
  MAILBOX_UNAVAILABLE(Blame.RECIPIENT, "\\b5\\.[125]\\.\\d+ .{0,80}mailbox (is )?unavailable"),
  NAMES_SENDER(
      Blame.SENDER,
      "\\bsender\\b|send ?as|mail ?from|reply.?to|(not |un)verified|identity/|[`'\"]from[`'\"]",
      "\\bfrom(:|[. ](e?mail|name|address|field|header|parameter|domain))",
      "(invalid|send( e?mails?)?) from|domain\\b.{0,60}\\bnot (allowed|authorized|registered)"),

  PROBABLY_UNKNOWN(
      Blame.RECIPIENT,
      "\\b(host|domain)( name)? (is )?(unknown|not (found|reachable)|does ?n.t exist)",
      "(unknown|invalid|no such|not a valid) (domain|(e?mail )?address|account|person)",
      "(address|account) (unknown|not found|does ?n.t exist)|no longer (valid|exists|in use)"),
  PROBABLY_DISABLED(
      Blame.RECIPIENT,
      "(mailbox|this account)\\b.{0,20}\\b(disabled|inactive|frozen|deactivated|closed|expired)",
      "account (is )?inactive|inactivity"),
  PROBABLY_FULL(Blame.RECIPIENT, "exceeded storage|out of storage|(disk|storage) quota"),

  SUSPENDED_ACCOUNT(Blame.NOBODY, "account\\b.{0,20}\\b(paused|suspended|disabled|pending)"),
  SENDERS_QUOTA(
      Blame.SENDER,
      "^(?=.*quota).*(\\b(send(ing|er)?|relay|hour(ly)?|daily|day|month(ly)?)\\b|submission)",
      "(message|e?mail)s? quota"),
  QUOTA(Blame.NOBODY, "quota"),
  RATE(Blame.SENDER, "\\brate\\b"),
  KEY_REUSED(Blame.MESSAGE, "idempoten.{0,80}(reused|used before|already used|another|different)"),
  /** Amazon SES does not say which header has the address. */
  ADDRESS_HEADER(
      Blame.NOBODY,
      "illegal (email )?address|local address|domain (contains|ends|starts)",
      "missing (final|domain|local)|header (syntax|from)|disallowed as"),
  DENIED(
      Blame.SENDER,
      status("7.\\d+|4.5|5.3"),
      "\\b(tls|relay(ing)?|listed|banned|block)\\b",
      "connections?\\b|sending|not (allowed|authori[sz]ed|permitted)|access denied"),
  MALFORMED(Blame.MESSAGE, status("6.\\d+"), "\\bheaders?\\b"),
  UNEXPLAINED(Blame.NOBODY, "");

  /** Whose fault a failure is, as far as one reply shows. */
  public enum Blame {
    RECIPIENT,
    SENDER,
    MESSAGE,
    NOBODY
  }

  private final Blame blame;
  private final Pattern evidence;

  Meaning(Blame blame, String... evidence) {
    this.blame = blame;
    this.evidence = Pattern.compile(String.join("|", evidence), Pattern.CASE_INSENSITIVE);
  }

  public Blame blame() {
    return blame;
  }

  /** Whether it blames the recipient in words that a server could also say of the sender. */
  public boolean isGuess() {
    return this == PROBABLY_UNKNOWN || this == PROBABLY_DISABLED || this == PROBABLY_FULL;
  }

  boolean isIn(String text) {
    return evidence.matcher(text).find();
  }

  /** Enhanced status codes without their class. A part of an IP address does not match. */
  private static String status(String codes) {
    return "(?<![\\d.])[45]\\.(" + codes.replace(".", "\\.") + ")(?!\\.?\\d)";
  }
}
