package id.kabar.notification.sending;

import id.kabar.notification.content.compose.EmailComposer;
import id.kabar.notification.content.compose.EmailInput;
import id.kabar.notification.content.templates.DerivedBodies;
import id.kabar.notification.event.EventJson;
import id.kabar.notification.event.ParsedEvent;
import id.kabar.notification.inbox.ClaimedEmail;
import id.kabar.notification.orderservice.attachment.Download;
import id.kabar.notification.orderservice.attachment.Downloads;
import id.kabar.notification.orderservice.attachment.RequestAttachments;
import id.kabar.notification.provider.Attachment;
import id.kabar.notification.provider.ContentIds;
import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.Outgoing;
import id.kabar.notification.provider.RawEmail;
import id.kabar.notification.provider.conversion.SenderForm;
import id.kabar.notification.sending.Drafts.Draft;
import id.kabar.notification.sending.Preparation.Ended;
import id.kabar.notification.sending.Preparation.Ready;
import id.kabar.notification.sending.state.Route;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Composes an email, attaches its files, and checks that the provider can send all of it. */
@Component
class EmailPreparer {

  /** The bytes of the larger events that are parsed at once. */
  private final Semaphore parsedBytes = new Semaphore(EventJson.MAX_BYTES, true);

  private final EmailComposer composer;
  private final Drafts drafts;
  private final Downloads downloads;
  private final ProviderCalls calls;
  private final Outcomes outcomes;
  private final LargeEmailLimits limits;

  EmailPreparer(
      EmailComposer composer,
      Drafts drafts,
      Downloads downloads,
      ProviderCalls calls,
      Outcomes outcomes,
      LargeEmailLimits limits) {
    this.composer = composer;
    this.drafts = drafts;
    this.downloads = downloads;
    this.calls = calls;
    this.outcomes = outcomes;
    this.limits = limits;
  }

  Preparation prepare(Job job, Route route, @Nullable Draft draft) {
    return job.input() == null
        ? parseAndCompose(job.email(), route)
        : compose(job.email(), job.input(), route, draft);
  }

  private Preparation parseAndCompose(ClaimedEmail email, Route route) {
    int bytes = Math.min(email.envelope().data().length, EventJson.MAX_BYTES);
    if (!reserve(bytes)) {
      return new Ended(Outcomes.notCalled(email));
    }
    try {
      return compose(email, EmailInput.alone(ParsedEvent.of(email.envelope())), route, null);
    } finally {
      parsedBytes.release(bytes);
    }
  }

  /** Waits briefly, because the email's claim must not expire. */
  private boolean reserve(int bytes) {
    try {
      return parsedBytes.tryAcquire(bytes, 1, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private Preparation compose(
      ClaimedEmail email, EmailInput input, Route route, @Nullable Draft draft) {
    ParsedEvent event = input.event();
    try {
      Optional<Outgoing> content =
          drafts
              .use(draft, input)
              .or(() -> composer.compose(input, email.form(), email.lane().isLarge()));
      if (content.isEmpty()) {
        return new Ended(Outcomes.erased(email));
      }
      limits.onComposed(email, event, content.get());
      return switch (content.get()) {
        case Email fields -> attach(email, input, fields, route);
        case RawEmail mime when route.provider().supportsRawEmails() -> ready(email, input, mime);
        case RawEmail mime ->
            attach(
                email,
                input,
                DerivedBodies.CONVERTER.convert(mime, route.provider()::hasFieldFor),
                route);
      };
    } catch (RuntimeException e) {
      return new Ended(outcomes.notComposed(email, route, event.visibility(), e));
    }
  }

  private Preparation attach(ClaimedEmail email, EmailInput input, Email content, Route route) {
    if (!LargeEmailLimits.fits(email.lane(), content)) {
      return new Ended(Outcomes.tooLargeForLane(email));
    }
    RequestAttachments requested = RequestAttachments.of(input.event());
    if (requested.isEmpty() && content.attachments().isEmpty()) {
      return readyIfSupported(email, input, content, route);
    }
    if (!route.provider().supportsAttachments()) {
      return new Ended(Outcomes.attachmentsUnsupported(email, route));
    }
    if (!calls.isOpen(route, email)) { // the download would be wasted
      return new Ended(Outcomes.notCalled(email));
    }
    return switch (downloads.download(requested, LargeEmailLimits.downloadTimeout(email.lane()))) {
      case Download.Complete(List<Attachment> files) ->
          readyIfSupported(email, input, withFiles(content, files), route);
      case Download.Incomplete cause -> new Ended(Outcomes.notDownloaded(email, cause));
    };
  }

  private static Email withFiles(Email content, List<Attachment> files) {
    Stream<Attachment> added = files.stream().map(file -> ContentIds.inlineIfShown(file, content));
    return content.withAttachments(Stream.concat(content.attachments().stream(), added).toList());
  }

  private Preparation readyIfSupported(
      ClaimedEmail email, EmailInput input, Email content, Route route) {
    if (content.hasInlineAttachments() && !route.provider().supportsInlineAttachments()) {
      return new Ended(Outcomes.inlineAttachmentsUnsupported(email, route));
    }
    if (composer.hasBrandSender(content) && !route.provider().supportsBrands()) {
      return new Ended(Outcomes.brandsUnsupported(email, route));
    }
    return ready(email, input, content);
  }

  private Ready ready(ClaimedEmail email, EmailInput input, Outgoing content) {
    ParsedEvent event = input.event();
    SenderForm nextSender =
        composer
            .senderFallback(event, content)
            .filter(next -> next.compareTo(email.form()) > 0)
            .orElse(null);
    return new Ready(
        content,
        event.visibility(),
        nextSender,
        composer.hasOwnSender(event, content),
        input.listIds());
  }
}
