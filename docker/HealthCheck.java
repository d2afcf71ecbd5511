/** Succeeds if this container returns 200 at the port and path in HEALTH; neither a shell nor curl is needed. */
void main() throws IOException {
  String[] health = System.getenv("HEALTH").split("/", 2);
  // This runs every few seconds, and an HTTP client would load hundreds of classes each time.
  try (var socket = new Socket(java.net.Proxy.NO_PROXY)) {
    socket.connect(new InetSocketAddress("localhost", Integer.parseInt(health[0])), 5_000);
    socket.setSoTimeout(20_000);
    socket.getOutputStream().write(String.join("", "GET /", health[1], " HTTP/1.0\r\nHost: localhost\r\n\r\n").getBytes());
    String response = new String(socket.getInputStream().readAllBytes());
    System.exit(response.startsWith(" 200", "HTTP/1.1".length()) ? 0 : 1);
  }
}
