package id.kabar.notification.sending.state;

import java.util.List;

/** A loop on which emails depend. The sending status shows why it keeps failing. */
public interface LoopHealth {

  /** A text for operators about each lasting failure, without customer data. */
  List<String> failures();

  static List<String> failuresOf(List<LoopHealth> loops) {
    return loops.stream().flatMap(loop -> loop.failures().stream()).toList();
  }
}
