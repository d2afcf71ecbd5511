package id.kabar.notification.provider.ses;

import id.kabar.notification.provider.Email;
import java.util.regex.Pattern;

/** Keeps SES from rewriting links where a request cannot switch tracking off, as over SMTP. */
public final class SesLinks {

  private static final Pattern ANCHOR = Pattern.compile("(?i)<a(?=\\s)");

  private SesLinks() {}

  /** Marks every link of the HTML. SES does not rewrite the text body. */
  public static Email untracked(Email email) {
    return email.withHtml(ANCHOR.matcher(email.html()).replaceAll("$0 ses:no-track"));
  }
}
