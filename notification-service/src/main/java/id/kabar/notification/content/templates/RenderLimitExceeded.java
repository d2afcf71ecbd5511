package id.kabar.notification.content.templates;

import com.samskivert.mustache.MustacheException;

/** A template has written or repeated too much for one email. */
public final class RenderLimitExceeded extends MustacheException {

  RenderLimitExceeded(String limit) {
    super("it exceeds the limit of " + limit + "; look for a loop inside a loop");
  }
}
