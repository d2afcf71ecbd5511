package id.kabar.notification.operator;

import id.kabar.operators.Role;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.servlet.http.HttpServletRequest;
import java.util.stream.Stream;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Returns the caller's account, so that the pages offer only the actions that it may take. */
@RestController
class AccountController {

  record Account(String name, Role role) {}

  @Operation(operationId = "getAccount", summary = "Get the current operator and permissions")
  @GetMapping("/me")
  Account account(HttpServletRequest request) {
    Role role =
        Stream.of(Role.values())
            .filter(each -> request.isUserInRole(each.name()))
            .findFirst()
            .orElseThrow();
    return new Account(request.getRemoteUser(), role);
  }
}
