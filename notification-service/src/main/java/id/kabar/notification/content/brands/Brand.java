package id.kabar.notification.content.brands;

import id.kabar.notification.content.templates.FixedAttachments;
import id.kabar.notification.content.templates.TemplateCatalog;
import id.kabar.notification.content.templates.TemplateFolder;
import java.util.Set;
import java.util.TreeSet;

/**
 * One state of a brand's files, so that a new kind appears together with its attachments.
 *
 * @param source its own files; for the default brand, the template folder
 * @param withheld the kinds that wait, because other templates must not stand in for its invalid
 *     ones
 */
public record Brand(
    Branding branding,
    TemplateFolder source,
    TemplateCatalog catalog,
    FixedAttachments attachments,
    Set<String> withheld) {

  /** The kinds that have templates, valid or not. */
  public Set<String> kinds() {
    Set<String> kinds = new TreeSet<>(catalog.kinds());
    kinds.addAll(catalog.errors().keySet());
    return kinds;
  }

  /** The kinds whose templates and fixed attachments are usable. */
  Set<String> usableKinds() {
    Set<String> kinds = new TreeSet<>(catalog.kinds());
    kinds.removeAll(withheld);
    kinds.removeAll(catalog.undecodableKinds());
    kinds.removeAll(attachments.errors().keySet());
    return kinds;
  }
}
