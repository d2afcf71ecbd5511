package id.kabar.notification.sending;

import static id.kabar.notification.sending.GivenEmails.job;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyBoolean;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.reset;
import static org.mockito.Mockito.timeout;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import id.kabar.notification.content.RenderFailed;
import id.kabar.notification.content.compose.EmailComposer;
import id.kabar.notification.content.compose.GivenMessage;
import id.kabar.notification.event.UnreadableRecord;
import id.kabar.notification.inbox.ClaimedEmail;
import id.kabar.notification.inbox.Erased;
import id.kabar.notification.inbox.Failed;
import id.kabar.notification.inbox.FailedAttempt;
import id.kabar.notification.inbox.Lane;
import id.kabar.notification.inbox.MarkTiming;
import id.kabar.notification.inbox.MayBeSentMarks;
import id.kabar.notification.inbox.Result;
import id.kabar.notification.inbox.Retry;
import id.kabar.notification.inbox.Sent;
import id.kabar.notification.inbox.UnknownAttempts;
import id.kabar.notification.orderservice.CorrectedOrders;
import id.kabar.notification.orderservice.OrderLookupFailed;
import id.kabar.notification.orderservice.attachment.Download;
import id.kabar.notification.orderservice.attachment.Downloads;
import id.kabar.notification.provider.Attachment;
import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.EmailNotSent;
import id.kabar.notification.provider.EmailProvider;
import id.kabar.notification.provider.EmailProviders;
import id.kabar.notification.provider.FailureReport;
import id.kabar.notification.provider.Handover;
import id.kabar.notification.provider.SelectedProvider;
import id.kabar.notification.provider.Stage;
import id.kabar.notification.provider.conversion.SenderForm;
import id.kabar.notification.sending.Drafts.Draft;
import id.kabar.notification.sending.failure.GivenPolicies;
import id.kabar.notification.sending.state.GivenRoutes;
import id.kabar.notification.sending.state.Routes;
import id.kabar.notification.sending.state.SendLoopHealth;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.FailureReason;
import io.github.resilience4j.retry.RetryConfig;
import io.github.resilience4j.retry.RetryRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mockito.ArgumentCaptor;
import org.springframework.dao.DataAccessResourceFailureException;

/** When an email is sent, and when it counts as "may be sent" without idempotency keys. */
class EmailSenderTest {

  private final MayBeSentMarks marks = mock();
  private final ResultWriter writer = new ResultWriter(mock());

  @AutoClose
  private final MayBeSentWriter mayBeSent =
      new MayBeSentWriter(marks, writer, new SendLoopHealth());

  private final EmailComposer composer = mock();
  private final CorrectedOrders corrected = mock();
  private final Drafts drafts = new Drafts(composer, corrected);
  private final Downloads downloads = mock();
  private final EmailProviders providers = mock();
  private final GivenRoutes given = new GivenRoutes();
  private final AtomicInteger calls = new AtomicInteger();
  private final EmailProvider accepting = (_, _) -> "id-" + calls.incrementAndGet();
  private final List<Email> received = new ArrayList<>();
  private final EmailProvider withAttachments =
      new EmailProvider() {
        @Override
        public String send(UUID key, Email email) {
          received.add(email);
          return "id";
        }

        @Override
        public boolean supportsAttachments() {
          return true;
        }
      };

  private final RunState state = new RunState();

  @BeforeEach
  void everythingWorks() {
    when(composer.compose(any(), any(), anyBoolean()))
        .thenReturn(Optional.of(new Email("a@example.com", "b@example.com", "s", "t", "h")));
    when(marks.mark(any(), any(), any()))
        .thenAnswer(call -> Set.copyOf(call.<List<?>>getArgument(0)));
    when(providers.claimLifetime()).thenReturn(Duration.ofHours(1));
    when(corrected.isCertainlyUnlisted(any())).thenReturn(true);
  }

  @Test
  void claimRecordsMayBeSentOnlyWithIdempotencyKeys() {
    assertThat(routes("http", accepting).markTiming())
        .isEqualTo(new MarkTiming.AtClaim("http@default"));
    assertThat(routes("http", accepting).primary().limit()).isEqualTo(64);
    assertThat(routes("ses", accepting).markTiming()).isEqualTo(new MarkTiming.AtHandover());
    assertThat(routes("ses", accepting).primary().limit()).isEqualTo(10);
  }

  @Test
  void sendsNothingUnlessMayBeSentWasRecorded() {
    reset(marks);
    when(marks.mark(any(), any(), any()))
        .thenReturn(Set.of())
        .thenThrow(new DataAccessResourceFailureException("down"))
        .thenAnswer(call -> Set.copyOf(call.<List<?>>getArgument(0)));
    assertThat(((Retry) send(accepting)).attempt()).isNull();
    assertThat(((Retry) send(accepting)).attempt()).isNull();
    assertThat(((Sent) send(accepting)).messageId()).isEqualTo("id-1");
  }

  @Test
  void nextHandoverOfAPermitCommitsItsEarlierResult() {
    EmailProvider server = mock();
    when(server.concurrencyLimit()).thenReturn(1);
    when(server.send(any(), any(), any()))
        .thenAnswer(
            call -> {
              call.<Handover>getArgument(2).begin();
              return "id-" + calls.incrementAndGet();
            });
    Routes routes = routes("smtp", server);
    var dispatcher = new Dispatcher(sender(routes), drafts, state, routes, writer, mock());

    dispatcher.dispatch(
        List.of(GivenEmails.message(), GivenEmails.message(), GivenEmails.message()));

    ArgumentCaptor<List<Sent>> earlier = ArgumentCaptor.captor();
    verify(marks, timeout(60_000).times(3)).mark(any(), any(), earlier.capture());
    assertThat(earlier.getAllValues())
        .map(sent -> sent.stream().map(Sent::messageId).toList())
        .containsExactly(List.of(), List.of("id-1"), List.of("id-2"));
    assertThat(dispatcher.isIdle()).as("the last result is not written").isFalse();
  }

  @ParameterizedTest
  @CsvSource({"-3600, false, 1", "-3600, true, 0", "3, false, 0"})
  void draftIsComposedAgainIfItIsOldOrWasErased(int ageInSeconds, boolean erased, int sent) {
    Routes routes = routes("ses", accepting);
    Job email = job(GivenEmails.message());
    Draft draft = drafts.composeAhead(email, routes.primary(), 20);
    long startedAt = draft.startedAt() - Duration.ofSeconds(ageInSeconds).toNanos();
    when(composer.isListedAsErased(any())).thenReturn(erased);
    when(composer.compose(any(), any(), anyBoolean())).thenReturn(Optional.empty());

    sender(routes)
        .send(email, routes.primary(), new Draft(draft.content(), draft.warnings(), startedAt));

    assertThat(calls).hasValue(sent);
  }

  @Test
  void startsNoCallThatCouldOutlastTheClaim() {
    when(providers.claimLifetime()).thenReturn(Duration.ofSeconds(61));
    assertThat(send(accepting)).isInstanceOf(Retry.class);
    assertThat(calls).hasValue(0);
  }

  @Test
  void providerThatMayIgnoreTheSenderGetsNoEmailOfABrand() {
    when(composer.hasBrandSender(any())).thenReturn(true);

    assertThat(((Failed) send(accepting)).attempt().detail()).contains("supportsBrands");
    assertThat(calls).hasValue(0);
  }

  @ParameterizedTest
  @CsvSource({
    "422, Invalid `reply_to` field",
    "400, Local address ends with dot",
    "400, Header From must match the authenticated user",
    "403, The from address does not match a verified Sender Identity"
  })
  void rejectedSenderOfAMessageChangesOnlyWithoutAnUnknownOutcome(int status, String text) {
    when(composer.senderFallback(any(), any())).thenReturn(Optional.of(SenderForm.CONFIGURED));
    EmailProvider rejecting =
        (_, _) -> {
          throw new EmailNotSent(FailureReport.http(status, null, text));
        };
    UnknownAttempts earlier = GivenEmails.unknown("ses", 1, Duration.ofMinutes(1), true);

    assertThat((Retry) send(rejecting))
        .extracting(Retry::sender, Retry::failures)
        .containsExactly(SenderForm.CONFIGURED, 0);
    assertThat((Retry) send(rejecting, GivenEmails.claimed(0, earlier)))
        .extracting(Retry::sender, Retry::failures)
        .containsExactly(null, 1);
  }

  @Test
  void serverErrorThatNamesTheSenderIsNoRejectionOfIt() {
    when(composer.senderFallback(any(), any())).thenReturn(Optional.of(SenderForm.CONFIGURED));

    Result result =
        send(
            (_, _) -> {
              throw new EmailNotSent(FailureReport.http(500, null, "Invalid sender"));
            });

    assertThat(((Failed) result).attempt().cause()).isEqualTo(Cause.OUTCOME_UNKNOWN);
  }

  @Test
  void encryptedMessageForAnApiIsADeadLetterThatNamesSmtp() {
    when(composer.compose(any(), any(), anyBoolean()))
        .thenReturn(
            Optional.of(
                GivenMessage.email(
                    "Content-Type: application/pkcs7-mime; name=smime.p7m\n\nAA", false)));

    assertThat(((Failed) send(withAttachments)).attempt().detail())
        .contains("encrypted", "email.provider=smtp");
    assertThat(received).isEmpty();
  }

  @Test
  void replyIsMaskedOnlyForASecret() {
    EmailProvider quoting =
        (_, _) -> {
          throw new EmailNotSent(FailureReport.http(422, null, "listed: c0de"));
        };

    assertThat(((Failed) send(quoting)).attempt().detail()).endsWith("listed: c0de");
    givenConfidentialEmail();
    assertThat(((Failed) send(quoting, GivenEmails.secret())).attempt().detail())
        .endsWith("listed: ***");
  }

  @Test
  void emailStaysConfidentialWhenItsFilesAreAttached() {
    givenConfidentialEmail();
    when(downloads.download(any(), any())).thenReturn(new Download.Complete(List.of()));

    send(withAttachments, withFile(null));

    assertThat(received).extracting(Email::confidential).containsExactly(true);
  }

  @Test
  void fileThatTheHtmlDoesNotShowIsAnOrdinaryAttachment() {
    var invoice = new Attachment("invoice.pdf", "application/pdf", new byte[1], "invoice");
    when(downloads.download(any(), any())).thenReturn(new Download.Complete(List.of(invoice)));

    assertThat(send(withAttachments, withFile(null))).isInstanceOf(Sent.class);
    assertThat(received.getFirst().attachments())
        .singleElement()
        .matches(file -> file.contentId() == null);
  }

  @Test
  void providerWithoutInlineAttachmentsGetsNoEmailWithAContentId() {
    when(composer.compose(any(), any(), anyBoolean()))
        .thenReturn(
            Optional.of(
                new Email("a@example.com", "b@example.com", "s", "t", "<img src=cid:logo>")));
    var logo = new Attachment("logo.png", "image/png", new byte[1], "logo");
    when(downloads.download(any(), any())).thenReturn(new Download.Complete(List.of(logo)));

    assertThat(((Failed) send(withAttachments, withFile(null))).attempt().detail())
        .contains("ses cannot send an attachment with a contentId", "supportsInlineAttachments");
    assertThat(received).isEmpty();
  }

  @Test
  void renderErrorIsNoUnknownOutcome() {
    when(composer.compose(any(), any(), anyBoolean()))
        .thenThrow(new IllegalStateException("broken template"));
    assertThat(((Retry) send(accepting)).attempt().outcomeUnknown()).isFalse();
    verify(marks, never()).mark(any(), any(), any());
  }

  @Test
  void adapterErrorAfterTheHandoverIsAnUnknownOutcome() {
    Result result =
        send(
            (_, _) -> {
              calls.incrementAndGet();
              throw new IllegalStateException("unparsable response");
            });
    assertThat(((Failed) result).attempt().cause()).isEqualTo(Cause.OUTCOME_UNKNOWN);
    assertThat(calls).hasValue(1);
  }

  @Test
  void reply421IsRetriedAndIsNoUnknownOutcome() {
    Result result =
        send(
            (_, _) -> {
              calls.incrementAndGet();
              throw new EmailNotSent(FailureReport.smtp(Stage.END_OF_DATA, 421, "Closing"));
            });
    assertThat(((Retry) result).attempt().outcomeUnknown()).isFalse();
    assertThat(calls).hasValue(3);
  }

  @Test
  void requestAttachmentsFollowTheFixedOnes() {
    givenFixedAttachment();
    when(downloads.download(any(), any()))
        .thenReturn(new Download.Complete(List.of(file("invoice.pdf"))));

    assertThat(send(withAttachments, withFile(null))).isInstanceOf(Sent.class);
    assertThat(received.getFirst().attachments())
        .extracting(Attachment::name)
        .containsExactly("terms.pdf", "invoice.pdf");
  }

  @Test
  void waitsForItsFilesWithoutSpendingAnAttempt() {
    when(downloads.download(any(), any())).thenReturn(new Download.Unavailable("down"));

    var retry = (Retry) send(withAttachments, withFile(null));

    assertThat(retry.failures()).isZero();
    assertThat(retry.attempt())
        .isEqualTo(new FailedAttempt(Cause.UNEXPECTED, "down", null, null, false));
    assertThat(received).isEmpty();
  }

  @Test
  void startsNoCallIfTheInstanceStoppedDuringTheDownload() {
    when(downloads.download(any(), any()))
        .thenAnswer(
            _ -> {
              state.stop();
              return new Download.Complete(List.of(file("invoice.pdf")));
            });

    assertThat(send(withAttachments, withFile(null)))
        .isInstanceOfSatisfying(Retry.class, retry -> assertThat(retry.attempt()).isNull());
    assertThat(received).isEmpty();
  }

  @Test
  void startsNoRetryIfTheInstanceStoppedDuringTheCall() {
    Result result =
        send(
            (_, _) -> {
              calls.incrementAndGet();
              state.stop();
              throw new EmailNotSent(FailureReport.smtp(Stage.END_OF_DATA, 421, "Closing"));
            });
    assertThat(((Retry) result).attempt().outcomeUnknown()).isFalse();
    assertThat(calls).hasValue(1);
  }

  @Test
  void erasedFilesEraseTheEmail() {
    when(downloads.download(any(), any())).thenReturn(new Download.CustomerErased());

    assertThat(send(withAttachments, withFile(null))).isInstanceOf(Erased.class);
    assertThat(received).isEmpty();
  }

  @Test
  void missingFilesAreADeadLetterThatShowsAnEarlierUnknownOutcome() {
    when(downloads.download(any(), any())).thenReturn(new Download.Impossible("expired"));
    UnknownAttempts earlier = GivenEmails.unknown("ses", 1, Duration.ofMinutes(1), true);

    assertThat(((Failed) send(withAttachments, withFile(null))).attempt())
        .isEqualTo(new FailedAttempt(Cause.UNEXPECTED, "expired", null, null, false));
    FailedAttempt inDoubt = ((Failed) send(withAttachments, withFile(earlier))).attempt();
    assertThat(inDoubt.cause()).isEqualTo(Cause.OUTCOME_UNKNOWN);
    assertThat(inDoubt.detail()).startsWith("expired").endsWith("may have been accepted");
    assertThat(received).isEmpty();
  }

  @Test
  void emailThatCannotBeComposedShowsAnEarlierUnknownOutcome() {
    RenderFailed waiting = mock();
    when(waiting.isPermanent()).thenReturn(true);
    var lookup = new OrderLookupFailed("lost", true);
    UnknownAttempts earlier = GivenEmails.unknown("ses", 1, Duration.ofMinutes(1), true);

    for (RuntimeException thrown : List.of(waiting, lookup, new UnreadableRecord("expired"))) {
      doThrow(thrown).when(composer).compose(any(), any(), anyBoolean());
      FailedAttempt attempt = ((Failed) send(accepting, withFile(earlier))).attempt();
      assertThat(attempt.cause()).isEqualTo(Cause.OUTCOME_UNKNOWN);
      assertThat(attempt.detail()).endsWith("may have been accepted");
    }
  }

  @Test
  void emailIsTriedASecondLaterWhileTheCorrectedOrdersAreBeingRead() {
    doThrow(new OrderLookupFailed.MorePages()).when(composer).compose(any(), any(), anyBoolean());

    Result result = send(accepting);

    assertThat(result).isEqualTo(Retry.notTried(result.email(), Duration.ofSeconds(1)));
  }

  @Test
  void largeEventWaitsWhileAnotherIsComposed() {
    Routes routes = routes("ses", accepting);
    EmailSender sender = sender(routes);
    String field = "\"note\":\"" + "x".repeat(600_000) + "\"";
    ClaimedEmail first = GivenEmails.requested(field, false, Lane.LARGE);
    ClaimedEmail second = GivenEmails.requested(field, false, Lane.LARGE);
    List<Result> meanwhile = new ArrayList<>();
    var email = Optional.of(new Email("a@example.com", "b@example.com", "s", "t", "h"));
    when(composer.compose(any(), any(), anyBoolean()))
        .thenAnswer(
            _ -> {
              meanwhile.add(sender.send(job(second), routes.primary(), null));
              meanwhile.add(sender.send(job(GivenEmails.claimed(0, null)), routes.primary(), null));
              return email;
            })
        .thenAnswer(_ -> email);

    assertThat(sender.send(job(first), routes.primary(), null)).isInstanceOf(Sent.class);

    assertThat(meanwhile).hasExactlyElementsOfTypes(Retry.class, Sent.class);
    assertThat(sender.send(job(second), routes.primary(), null)).isInstanceOf(Sent.class);
  }

  @ParameterizedTest
  @CsvSource({"SMALL, LARGE", "SMALL_BULK, LARGE_BULK"})
  void emailWithLargeBodiesMovesToTheLargeLaneWithoutSpendingAnAttempt(Lane lane, Lane large) {
    ClaimedEmail email = GivenEmails.requested("\"a\":1", false, lane);
    when(composer.compose(any(), any(), anyBoolean()))
        .thenReturn(
            Optional.of(new Email("a@example.com", "b@example.com", "s", "t", "茶".repeat(70_000))));

    Retry moved = (Retry) send(accepting, email);

    assertThat(moved.email().lane()).isEqualTo(large);
    assertThat(moved).returns(null, Retry::attempt).returns(0, Retry::failures);
    assertThat(calls).hasValue(0);
    assertThat(send(accepting, moved.email())).isInstanceOf(Sent.class);
  }

  @Test
  void templateAboveItsLimitFailsOnlyInTheLargeLane() {
    RenderFailed tooMuch = mock();
    when(tooMuch.exceedsLimit()).thenReturn(true);
    when(tooMuch.isPermanent()).thenReturn(true);
    doThrow(tooMuch).when(composer).compose(any(), any(), anyBoolean());

    Retry moved = (Retry) send(accepting);

    assertThat(send(accepting, moved.email())).isInstanceOf(Failed.class);
    verify(composer).compose(any(), any(), eq(false));
    verify(composer).compose(any(), any(), eq(true));
  }

  @Test
  void templateErrorCarriesItsReason() {
    doThrow(new RenderFailed("reworded")).when(composer).compose(any(), any(), anyBoolean());

    assertThat(((Retry) send(accepting)).attempt().reason())
        .isEqualTo(FailureReason.TEMPLATE_FAILED);
  }

  @Test
  void providerWithoutAttachmentsGetsNoEmailWithFiles() {
    Result withRequestFile = send(accepting, withFile(null));
    givenFixedAttachment();
    Result withFixedFile = send(accepting);

    assertThat(List.of(withRequestFile, withFixedFile))
        .extracting(result -> ((Failed) result).attempt().detail())
        .allMatch(detail -> detail.contains("ses cannot send attachments"));
    assertThat(calls).hasValue(0);
  }

  @Test
  void fallbackIsChosenOnlyIfItCanSendTheFiles() {
    when(providers.primary()).thenReturn(GivenEmails.provider("ses", withAttachments));

    when(providers.fallback()).thenReturn(Optional.of(GivenEmails.provider("old", accepting)));
    Routes routes = given.duringOutage(providers);
    assertThat(routes.choose(withFile(null)).provider().name()).isEqualTo("ses");
    assertThat(routes.choose(GivenEmails.claimed(0, null)).provider().name()).isEqualTo("old");

    when(providers.fallback())
        .thenReturn(Optional.of(GivenEmails.provider("new", withAttachments)));
    assertThat(given.duringOutage(providers).choose(withFile(null)).provider().name())
        .isEqualTo("new");
  }

  @ParameterizedTest
  @CsvSource({"true, true, second", "false, true, ses", "true, false, ses"})
  void fallbackGetsAMessageOnlyIfItCanSendAny(boolean inline, boolean brands, String chosen) {
    SelectedProvider fallback = GivenEmails.provider("second", true, inline, brands);
    when(providers.primary()).thenReturn(GivenEmails.provider("ses", withAttachments));
    when(providers.fallback()).thenReturn(Optional.of(fallback));

    assertThat(given.duringOutage(providers).choose(GivenEmails.message()).provider().name())
        .isEqualTo(chosen);
  }

  private void givenConfidentialEmail() {
    var email = new Email("a@example.com", "b@example.com", "s", "t", "h");
    when(composer.compose(any(), any(), anyBoolean()))
        .thenReturn(Optional.of(email.withConfidential(true)));
  }

  private void givenFixedAttachment() {
    var email = new Email("a@example.com", "b@example.com", "s", "t", "h");
    when(composer.compose(any(), any(), anyBoolean()))
        .thenReturn(Optional.of(email.withAttachments(List.of(file("terms.pdf")))));
  }

  private static Attachment file(String name) {
    return new Attachment(name, "application/pdf", new byte[1]);
  }

  private static ClaimedEmail withFile(UnknownAttempts unknown) {
    return GivenEmails.withFile(Lane.SMALL, 1, unknown);
  }

  private Routes routes(String name, EmailProvider provider) {
    when(providers.primary()).thenReturn(GivenEmails.provider(name, provider));
    return given.to(providers);
  }

  private Result send(EmailProvider provider) {
    return send(provider, GivenEmails.claimed(0, null));
  }

  private Result send(EmailProvider provider, ClaimedEmail email) {
    Routes routes = routes("ses", provider);
    return sender(routes).send(job(email), routes.primary(), null);
  }

  private EmailSender sender(Routes routes) {
    var retry = RetryConfig.custom().waitDuration(Duration.ofMillis(1));
    ProviderCalls.emailRetry().customize(retry);
    var outcomes =
        new Outcomes(GivenPolicies.retries(), given.sending(), new SimpleMeterRegistry());
    var providerCalls =
        new ProviderCalls(
            state,
            routes,
            mayBeSent,
            mock(),
            outcomes,
            mock(),
            corrected,
            RetryRegistry.of(retry.build()),
            providers);
    state.start();
    var preparer =
        new EmailPreparer(
            composer, drafts, downloads, providerCalls, outcomes, new LargeEmailLimits());
    return new EmailSender(
        GivenPolicies.repeats(),
        mock(),
        preparer,
        providerCalls,
        given.sending(),
        ObservationRegistry.NOOP);
  }
}
