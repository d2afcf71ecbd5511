package id.kabar.notification.content.templates;

import com.samskivert.mustache.Mustache;
import java.text.Bidi;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.springframework.web.util.HtmlUtils;

/** The writing direction of a template, and of values that run against it. */
final class TextDirection {

  private static final Set<String> RIGHT_TO_LEFT_LANGUAGES =
      Set.of("ar", "ckb", "dv", "fa", "he", "ps", "sd", "ug", "ur", "yi");

  private static final Set<String> RIGHT_TO_LEFT_SCRIPTS =
      Set.of("Adlm", "Arab", "Hebr", "Nkoo", "Syrc", "Thaa");

  private TextDirection() {}

  static void addVariables(Locale language, Map<String, Object> context) {
    boolean rightToLeft =
        language.getScript().isEmpty()
            ? RIGHT_TO_LEFT_LANGUAGES.contains(language.getLanguage())
            : RIGHT_TO_LEFT_SCRIPTS.contains(language.getScript());
    context.put("rightToLeft", rightToLeft);
    context.put("alignStart", rightToLeft ? "right" : "left");
    context.put("alignEnd", rightToLeft ? "left" : "right");
    context.put(
        "withDirection",
        (Mustache.Lambda)
            (fragment, out) ->
                out.write(isolate(Rendering.capture(fragment::execute), rightToLeft)));
  }

  /**
   * Mail clients support {@code dir} with a direction more widely than {@code auto} or {@code bdi}.
   */
  private static String isolate(String html, boolean surroundingRightToLeft) {
    var text = new Bidi(HtmlUtils.htmlUnescape(html), Bidi.DIRECTION_DEFAULT_LEFT_TO_RIGHT);
    boolean rightToLeft = !text.baseIsLeftToRight();
    return html.isEmpty() || (rightToLeft == surroundingRightToLeft && !text.isMixed())
        ? html
        : "<span dir=\"" + (rightToLeft ? "rtl" : "ltr") + "\">" + html + "</span>";
  }
}
