package id.kabar.operatorcli.request;

import picocli.CommandLine.Option;

/** The request of an action that is audited with a reason. */
public final class RequiredReason extends OperatorCall.Request {
  @Option(names = "--reason", required = true, description = "Reason for the audit log.")
  String reason = "";
}
