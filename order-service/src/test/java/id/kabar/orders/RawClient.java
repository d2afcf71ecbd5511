package id.kabar.orders;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import id.kabar.orders.Shop.Response;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.Map;

/** Sends what no well-behaved client would. */
record RawClient(int port) {

  /** Header lines end at line ends of the text; the connection is closed after the answer. */
  Response send(String head) {
    return send(head, "");
  }

  Response send(String head, String body) {
    try (Socket socket = new Socket("localhost", port)) {
      socket.setSoTimeout(60_000);
      String request = head.strip().replace("\n", "\r\n") + "\r\nConnection: close\r\n\r\n" + body;
      socket.getOutputStream().write(request.getBytes(ISO_8859_1));
      return parse(new String(socket.getInputStream().readAllBytes(), UTF_8));
    } catch (IOException e) {
      throw new AssertionError("No answer", e);
    }
  }

  /** The body is a problem: a JSON object, in one chunk if it comes in chunks. */
  private static Response parse(String answer) {
    int end = answer.indexOf("\r\n\r\n");
    Map<String, List<String>> headers =
        answer
            .substring(0, end)
            .lines()
            .skip(1)
            .map(line -> line.split(": ?", 2))
            .collect(groupingBy(header -> header[0], mapping(header -> header[1], toList())));
    String body = answer.substring(answer.indexOf('{', end), answer.lastIndexOf('}') + 1);
    return new Response(Integer.parseInt(answer.substring(9, 12)), headers, body);
  }
}
