package id.kabar.cli;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpHandlers;
import com.sun.net.httpserver.HttpServer;
import id.kabar.faulttesting.history.History;
import id.kabar.faulttesting.history.HistoryCheck;
import id.kabar.faulttesting.history.Topics;
import id.kabar.localstack.servers.Java;
import id.kabar.serviceclient.ServiceClient;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipFile;

/**
 * Loads the classes that commands need on a running stack, for the class archive. It connects only
 * to its own sockets on loopback, and writes no file.
 */
final class ArchiveTraining {

  private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

  /**
   * Classes that otherwise only the responses of real servers would load. Folders would add a part
   * of the sealed library XZ, whose other classes Java then rejects in a folder with a non-ASCII
   * name.
   */
  private static final Pattern LOADED_BY_NAME =
      Pattern.compile(
          """
          ( id/kabar/(?!localstack/servers/Folders).+
          | org/postgresql/(core|hostchooser|jdbc|shaded|util)/.+
          | org/apache/kafka/common/(compress|errors|protocol|record|requests)/.+
          )\\.class
          """,
          Pattern.COMMENTS);

  private ArchiveTraining() {}

  static void run() throws IOException {
    if (ModuleLayer.boot().findModule("jdk.httpserver").isPresent()) { // a trimmed runtime lacks it
      useHttpClient();
    }
    useKafkaClients();
    var _ = HistoryCheck.judge(new History(List.of())).toString();
    for (String jar : Java.classPath().split(File.pathSeparator, -1)) {
      try (var zip = new ZipFile(jar)) {
        zip.stream()
            .map(entry -> LOADED_BY_NAME.matcher(entry.getName()))
            .filter(Matcher::matches)
            .map(name -> name.group(1).replace('/', '.'))
            .forEach(name -> Class.forName(Kabar.class.getModule(), name)); // does not initialize
      }
    }
  }

  private static void useHttpClient() throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0);
    server.createContext("/", HttpHandlers.of(200, new Headers(), "{\"a\":[1,1.5,true,null]}"));
    server.start();
    try {
      var client =
          ServiceClient.of(URI.create("http://127.0.0.1:" + server.getAddress().getPort()));
      client.get("/");
      client.post("/", Map.of());
      client.http().close(); // Java can crash if threads run while it writes the archive
    } finally {
      server.stop(0);
    }
  }

  private static void useKafkaClients() throws IOException {
    try (var silent = new ServerSocket(0, 0, LOOPBACK)) {
      new Topics("127.0.0.1:" + silent.getLocalPort()).close();
    }
  }
}
