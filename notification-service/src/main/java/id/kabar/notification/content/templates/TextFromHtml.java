package id.kabar.notification.content.templates;

import java.util.Map;

/** The text part of a kind without {@code body.txt}: the visible text and the links of its HTML. */
record TextFromHtml(EmailTemplate.Part subject, EmailTemplate.Part html)
    implements EmailTemplate.Part {

  @Override
  public String execute(Map<String, Object> context) {
    String text = DerivedBodies.textOf(html.execute(context));
    return text.isEmpty() ? subject.execute(context) : text;
  }
}
