package id.kabar.emailstub;

import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import wiremock.com.fasterxml.jackson.core.JsonProcessingException;
import wiremock.com.fasterxml.jackson.core.type.TypeReference;

/** The faults in force. */
class Faults {

  private static final int MOST = 20;

  private final RandomGenerator random;
  private volatile List<Fault> inForce = List.of();

  /** The random generator decides on shares; calls use it in parallel. */
  Faults(RandomGenerator random) {
    this.random = random;
  }

  List<Fault> inForce() {
    return inForce;
  }

  /**
   * @param json one fault or a list of them
   */
  void replaceWith(String json) {
    try {
      List<Fault> faults = Json.MAPPER.readValue(json, new TypeReference<>() {});
      if (faults == null || faults.contains(null) || faults.size() > MOST) {
        throw new Rejection("Send a fault, or a list of at most " + MOST + ".");
      }
      inForce = faults;
    } catch (JsonProcessingException e) {
      throw new Rejection(
          "Expected a fault such as {\"mode\": \"status\", \"status\": 503}: "
              + e.getOriginalMessage());
    }
  }

  void clear() {
    inForce = List.of();
  }

  /** The first fault that concerns a call to this address, and has drawn it into its share. */
  Optional<Fault> striking(String address) {
    return inForce.stream()
        .filter(fault -> fault.concerns(address))
        .filter(fault -> random.nextDouble() < fault.share())
        .findFirst();
  }
}
