package id.kabar.localstack.servers;

import id.kabar.serviceclient.ServerFailed;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;

/**
 * Hands out the ports of blocks that this JVM has reserved. A JVM reserves a block by listening on
 * its first port until it exits, so parallel test JVMs never choose the same port.
 */
final class PortBlocks {

  private static final int FIRST_PORT = 20_000;
  private static final int BLOCKS = 240;
  private static final int BLOCK_SIZE = 50;

  // Referenced, because the garbage collector closes unreachable sockets.
  private static final List<ServerSocket> RESERVATIONS = new ArrayList<>();
  private static final Queue<Integer> UNUSED = new ArrayDeque<>();

  private PortBlocks() {}

  static synchronized int next() {
    while (true) {
      Integer port = UNUSED.poll();
      if (port == null) {
        reserveBlock();
      } else if (Ports.isFree(port)) {
        return port;
      }
    }
  }

  /** Chooses at random, so that a JVM rarely gets the ports of one that has just exited. */
  private static void reserveBlock() {
    List<Integer> blocks = new ArrayList<>(IntStream.range(0, BLOCKS).boxed().toList());
    Collections.shuffle(blocks);
    for (int block : blocks) {
      int first = FIRST_PORT + block * BLOCK_SIZE;
      if (reserve(first)) {
        IntStream.range(first + 1, first + BLOCK_SIZE).forEach(UNUSED::add);
        return;
      }
    }
    throw new ServerFailed(
        "No free TCP port was found between %s and %s."
            .formatted(FIRST_PORT, FIRST_PORT + BLOCKS * BLOCK_SIZE));
  }

  private static boolean reserve(int port) {
    try {
      return RESERVATIONS.add(new ServerSocket(port, 1, InetAddress.getLoopbackAddress()));
    } catch (BindException reservedAlready) {
      return false;
    } catch (IOException e) {
      throw new ServerFailed("Failed to listen on port %s: %s".formatted(port, e.getMessage()), e);
    }
  }
}
