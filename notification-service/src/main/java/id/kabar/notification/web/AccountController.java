package id.kabar.notification.web;

import com.fasterxml.jackson.annotation.JsonInclude;
import id.kabar.notification.settings.EmailSettings;
import id.kabar.operators.Role;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.servlet.http.HttpServletRequest;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Returns the caller's account, so that the pages offer only the actions that it may take. */
@RestController
class AccountController {

  /**
   * What the header of every page shows.
   *
   * @param redirectTo the test mailbox that receives every email, if there is one
   */
  record Account(
      String name,
      Role role,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String redirectTo) {}

  private final EmailSettings settings;

  AccountController(EmailSettings settings) {
    this.settings = settings;
  }

  @Operation(operationId = "getAccount", summary = "Get the current operator and permissions")
  @GetMapping("/me")
  Account account(HttpServletRequest request) {
    Role role =
        Stream.of(Role.values())
            .filter(each -> request.isUserInRole(each.name()))
            .findFirst()
            .orElseThrow();
    return new Account(request.getRemoteUser(), role, settings.redirectTo());
  }
}
