package id.kabar.notification.provider;

import static id.kabar.notification.provider.GivenMessages.logo;
import static id.kabar.notification.provider.GivenMessages.withBodies;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ContentIdsTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "<img src=\"|cid:a&b$1@shop|\">",
        "<img src='|CID:a&amp;b$1@shop|'>",
        "<img src=|cid:a%26b%241%40shop| alt=x>",
        "<td style=\"background:url(|cid:a&b$1@shop|)\">",
        "<td style=\"background:url(&quot;|cid:a&b$1@shop|&quot;)\">"
      })
  void replacesARejectedIdInEveryFormOfItsUrl(String marked) {
    Email email =
        withBodies("text", marked.replace("|", "")).withAttachments(List.of(logo("a&b$1@shop")));

    Email sent = ContentIds.restrict(email, "[^&]+");

    String id = sent.attachments().getFirst().contentId();
    assertThat(id).matches("[\\w@.-]{1,78}");
    assertThat(sent.html()).isEqualTo(marked.replaceFirst("\\|.*\\|", "cid:" + id));
    assertThat(ContentIds.restrict(email, "[^&]+").html()).as("a repeat").isEqualTo(sent.html());
  }

  @Test
  void keepsIdsApartThatBeginAlike() {
    Email email =
        withBodies("text", "'cid:logo' 'cid:logo2' 'cid:log'")
            .withAttachments(List.of(logo("logo"), logo("logo2"), logo("log")))
            .withConfidential(true);

    Email sent = ContentIds.restrict(email, ".{1,3}");

    List<String> ids = sent.attachments().stream().map(Attachment::contentId).toList();
    assertThat(ids).doesNotHaveDuplicates().endsWith("log");
    assertThat(sent.html()).isEqualTo("'cid:%s' 'cid:%s' 'cid:%s'".formatted(ids.toArray()));
    assertThat(sent.confidential()).isTrue();
  }
}
