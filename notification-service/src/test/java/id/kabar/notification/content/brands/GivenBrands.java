package id.kabar.notification.content.brands;

import id.kabar.notification.content.kinds.CopyRecipients;
import id.kabar.notification.content.kinds.EmailKinds;
import id.kabar.notification.settings.EmailSettings;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** The default brand and the templates, wired without Spring. */
public final class GivenBrands {

  private GivenBrands() {}

  public static Branding branding(Environment environment, EmailSettings email) {
    ContentSettings content = Binder.get(environment).bindOrCreate("email", ContentSettings.class);
    return new Branding(content, email, environment);
  }

  public static Templates templates(
      EmailKinds kinds, Branding branding, CopyRecipients copies, EmailSettings email) {
    return new Templates(kinds, branding, copies, email);
  }
}
