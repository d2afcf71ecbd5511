package id.kabar.notification.sending;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.inbox.ClaimedEmail;
import id.kabar.notification.inbox.Lane;
import java.util.List;
import org.junit.jupiter.api.Test;

class JobTest {

  @Test
  void emailsOfAClaimShareTheirRequestsUnlessTheirEventIsLarge() {
    ClaimedEmail large =
        GivenEmails.requested("\"note\":\"" + "x".repeat(8192) + "\"", false, Lane.SMALL);
    List<ClaimedEmail> claim = List.of(GivenEmails.message(), large, GivenEmails.message());

    List<Job> jobs = Job.of(claim);

    assertThat(jobs).map(Job::email).isEqualTo(claim);
    assertThat(jobs.get(1).input()).isNull();
    assertThat(jobs.getLast().input().event().envelope()).isSameAs(claim.getLast().envelope());
    assertThat(jobs.getLast().input().lookup()).isSameAs(jobs.getFirst().input().lookup());
    assertThat(jobs.getLast().input().download()).isSameAs(jobs.getFirst().input().download());
  }
}
