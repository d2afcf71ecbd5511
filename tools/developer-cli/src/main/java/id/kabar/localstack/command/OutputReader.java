package id.kabar.localstack.command;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/**
 * Tells a command that follows a stream when to stop. Java notices a closed pipe only when it
 * writes, which on a quiet stream may be never, so this also calls {@code poll(2)}.
 */
final class OutputReader {

  private static final int STANDARD_OUTPUT = 1;
  private static final short POLLOUT = 0x4;
  private static final int POLLERR_OR_POLLHUP = 0x8 | 0x10;

  @SuppressWarnings("restricted")
  private static final MethodHandle POLL =
      Linker.nativeLinker()
          .downcallHandle(
              Linker.nativeLinker().defaultLookup().findOrThrow("poll"),
              FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT));

  private OutputReader() {}

  static boolean isPresent() {
    return !System.out.checkError() && (events() & POLLERR_OR_POLLHUP) == 0;
  }

  private static short events() {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment pollfd = arena.allocate(JAVA_LONG); // int fd, short events, short revents
      pollfd.set(JAVA_INT, 0, STANDARD_OUTPUT);
      pollfd.set(JAVA_SHORT, 4, POLLOUT);
      int ready = (int) POLL.invokeExact(pollfd, 1L, 0);
      return ready > 0 ? pollfd.get(JAVA_SHORT, 6) : 0;
    } catch (Throwable e) {
      throw new IllegalStateException("Failed to poll standard output", e);
    }
  }
}
