package id.kabar.orders.security;

import java.util.List;
import org.springframework.boot.context.properties.bind.Binder;

/** Callers without a Spring context. */
public final class GivenCallers {

  private GivenCallers() {}

  public static Caller shop() {
    return new Caller(new Binder(List.of()).bindOrCreate("orders.access", AccessSettings.class));
  }
}
