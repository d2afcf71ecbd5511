package id.kabar.testenvironment;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.Field;
import java.util.Map;

/**
 * Changes this process's environment, for which Java has no API. There are two copies: {@link
 * System#getenv()} and {@link ProcessBuilder#environment()} read Java's, and other child processes
 * inherit the C library's.
 */
final class ProcessVariables {

  private static final MethodHandle UNSETENV = function("unsetenv", ADDRESS);

  private ProcessVariables() {}

  static void remove(String name) throws Throwable {
    javaCopy().keySet().removeIf(name::equals); // remove(name) misses an undecodable name
    try (Arena arena = Arena.ofConfined()) {
      check(name, (int) UNSETENV.invokeExact(arena.allocateFrom(name)));
    }
  }

  static void set(String name, String value) throws Throwable {
    javaCopy().put(name, value);
    MethodHandle setenv = function("setenv", ADDRESS, ADDRESS, JAVA_INT);
    try (Arena arena = Arena.ofConfined()) {
      check(name, (int) setenv.invokeExact(arena.allocateFrom(name), arena.allocateFrom(value), 1));
    }
  }

  /**
   * Returns the map behind the read-only view. Plain reflection would need --add-opens in each
   * IDE's run configuration. Importing Unsafe causes a compiler warning that cannot be suppressed.
   */
  @SuppressWarnings("unchecked")
  private static Map<String, String> javaCopy() throws ReflectiveOperationException {
    Class<?> type = Class.forName("sun.misc.Unsafe");
    Field instance = type.getDeclaredField("theUnsafe");
    instance.setAccessible(true);
    Object unsafe = instance.get(null);
    Map<String, String> view = System.getenv();
    Field map = view.getClass().getDeclaredField("m");
    Object offset = type.getMethod("objectFieldOffset", Field.class).invoke(unsafe, map);
    return (Map<String, String>)
        type.getMethod("getObject", Object.class, long.class).invoke(unsafe, view, offset);
  }

  @SuppressWarnings("restricted")
  private static MethodHandle function(String name, MemoryLayout... parameters) {
    Linker linker = Linker.nativeLinker();
    return linker.downcallHandle(
        linker.defaultLookup().findOrThrow(name), FunctionDescriptor.of(JAVA_INT, parameters));
  }

  private static void check(String name, int result) {
    if (result != 0) {
      throw new IllegalStateException("Cannot change the variable '%s'; unset it".formatted(name));
    }
  }
}
