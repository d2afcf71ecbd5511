package id.kabar.orders.api;

import java.beans.PropertyEditorSupport;
import java.util.UUID;
import java.util.regex.Pattern;
import org.springframework.web.bind.WebDataBinder;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.InitBinder;

/** Accepts UUID parameters only in their canonical form. The JDK also accepts {@code 1-1-1-1-1}. */
@ControllerAdvice
public class StrictUuids {

  private static final Pattern CANONICAL =
      Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

  public static boolean isCanonical(String text) {
    return CANONICAL.matcher(text).matches();
  }

  @InitBinder({"id", "eventId"})
  void register(WebDataBinder binder) {
    binder.registerCustomEditor(
        UUID.class,
        new PropertyEditorSupport() {
          @Override
          public void setAsText(String text) {
            if (!isCanonical(text)) {
              throw new IllegalArgumentException("not a UUID");
            }
            setValue(UUID.fromString(text));
          }
        });
  }
}
