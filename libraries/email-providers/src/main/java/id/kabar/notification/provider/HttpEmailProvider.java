package id.kabar.notification.provider;

import java.util.UUID;

/**
 * A provider that passes the handover to {@link HttpApi#submit}, which begins it as late as
 * possible.
 */
public interface HttpEmailProvider extends EmailProvider {

  @Override
  String send(UUID key, Email email, Handover handover);

  @Override
  default String send(UUID key, Email email) {
    return send(key, email, Handover.NONE);
  }
}
