package id.kabar.notification.inbox;

import static java.util.stream.Collectors.toSet;

import id.kabar.notification.provider.EmailProviders;
import id.kabar.notification.restore.LedgerCheckpoints;
import id.kabar.support.database.SqlFile;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.springframework.stereotype.Component;

/** Records in the ledger that the provider is about to receive claimed emails. */
@Component
public class MayBeSentMarks {

  private static final String MARK = SqlFile.read(MayBeSentMarks.class, "mark-may-be-sent.sql");

  private final Results results;
  private final LedgerCheckpoints checkpoints;
  private final Duration lifetime;

  MayBeSentMarks(Results results, LedgerCheckpoints checkpoints, EmailProviders providers) {
    this.results = results;
    this.checkpoints = checkpoints;
    this.lifetime = providers.claimLifetime();
  }

  /**
   * Marks the emails in one commit. From here on a crash leaves unknown outcomes.
   *
   * @param earlier results that are committed with the marks
   * @return the emails that may be sent: not those whose claim was lost or has expired, and none
   *     while the ledger is not verified. An event id would be ambiguous, because this instance may
   *     have claimed an email again whose expired claim it still holds.
   */
  public Set<ClaimedEmail> mark(List<ClaimedEmail> emails, String provider, List<Sent> earlier) {
    Map<String, Object> parameters = new HashMap<>(checkpoints.advanceParameters());
    parameters.put("events", emails.stream().map(ClaimedEmail::eventId).toArray(UUID[]::new));
    parameters.put(
        "claims", emails.stream().map(MayBeSentMarks::eventAndClaim).toArray(String[]::new));
    parameters.put("provider", provider);
    parameters.put("lifetime", lifetime.toString());
    record Mark(String eventAndClaim, long position) {}
    List<Mark> marks =
        results.markSentAndQuery(
            earlier,
            MARK,
            parameters,
            (row, _) -> new Mark(row.getString("claim"), row.getLong("position")));
    marks.forEach(mark -> checkpoints.noteAdvanced(mark.position()));
    Set<String> marked = marks.stream().map(Mark::eventAndClaim).collect(toSet());
    return emails.stream().filter(each -> marked.contains(eventAndClaim(each))).collect(toSet());
  }

  private static String eventAndClaim(ClaimedEmail email) {
    return email.eventId() + email.claim();
  }
}
