package id.kabar.operatorcli.orders;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import id.kabar.operatorcli.deployment.Deployment;
import id.kabar.operatorcli.deployment.DeploymentOption;
import id.kabar.operatorcli.output.Escapes;
import id.kabar.operatorcli.output.Terminal;
import id.kabar.serviceclient.ServerFailed;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.util.concurrent.Callable;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.core.exc.JacksonIOException;

@Command(
    name = "export",
    description = {
      "Print a customer's personal data as one JSON document.",
      "It omits secrets, and only counts what may belong to another person. Prints nothing if a request fails."
    })
public final class Export implements Callable<Integer> {

  @Mixin private DeploymentOption on = new DeploymentOption();

  @Option(names = "--address", required = true, description = "The customer's email address.")
  private String address = "";

  /** The document waits in a file until it is complete, compressed for a container's small disk. */
  @Override
  public Integer call() {
    try (Deployment deployment = on.deployment();
        var file =
            FileChannel.open(Files.createTempFile("kabar-", ".gz"), READ, WRITE, DELETE_ON_CLOSE)) {
      var compressed = new GZIPOutputStream(Channels.newOutputStream(file));
      ExportDocument.Counts counts = new ExportDocument(deployment, address).writeTo(compressed);
      compressed.finish();
      print(new GZIPInputStream(Channels.newInputStream(file.position(0))));
      if (System.out.checkError()) {
        return 1; // without a summary; the entry point names the cause
      }
      summarize(counts);
      return 0;
    } catch (ServerFailed e) {
      throw new ServerFailed("Nothing was exported: " + e.getMessage(), e);
    } catch (IOException | JacksonIOException e) {
      throw new ServerFailed("The export could not be written: " + e.getMessage(), e);
    }
  }

  /** Writes UTF-8 in every locale. */
  private static void print(InputStream document) throws IOException {
    var in = new InputStreamReader(document, UTF_8);
    var out = new OutputStreamWriter(System.out, UTF_8);
    char[] part = new char[8192];
    for (int length = in.read(part); length >= 0; length = in.read(part)) {
      out.write(Escapes.lines(new String(part, 0, length)));
    }
    out.flush();
  }

  private static void summarize(ExportDocument.Counts counts) {
    Terminal.note("Exported %s.", describe(counts.orders().included(), counts.emails().included()));
    long orders = counts.orders().notIncluded();
    long emails = counts.emails().notIncluded();
    if (orders + emails > 0) {
      Terminal.note(
          "Not included, because they may be another person's: %s.", describe(orders, emails));
    }
    if (counts.orders().expired() > 0) {
      Terminal.note(
          "Not included, because their personal data has expired: %s.",
          Terminal.plural(counts.orders().expired(), "order"));
    }
    if (counts.orders().included() + counts.emails().included() > 0) {
      Terminal.note(
          "Review the document before you send it: data and messages are the shop's own text, and may name other people.");
    } else if (orders + emails + counts.orders().expired() == 0) {
      Terminal.note(
          "Check the spelling; the customer may also have been erased, or their data may have expired.");
    }
  }

  private static String describe(long orders, long emails) {
    return Terminal.plural(orders, "order") + " and " + Terminal.plural(emails, "requested email");
  }
}
