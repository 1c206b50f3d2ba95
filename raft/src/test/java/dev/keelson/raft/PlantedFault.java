package dev.keelson.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import javax.tools.ToolProvider;

/** A deliberate mistake in the source of a class of this module, to show that a test finds it. */
public record PlantedFault(Class<?> in, String right, String wrong) {
  private static final int SEEDS_MAX = 200;

  /**
   * Compiles the mistake, and runs a copy of the test against it with one seed after the other.
   *
   * @param method static, with the seed as its parameter
   * @return the first failure
   */
  public String findWith(Class<?> test, String method, Path directory) throws Exception {
    compile(directory);
    Method run = new Loader(directory).loadClass(test.getName()).getDeclaredMethod(method, long.class);
    run.setAccessible(true);
    for (long seed = 0; seed < SEEDS_MAX; seed++) {
      try {
        run.invoke(null, seed);
      } catch (InvocationTargetException failed) {
        return "seed " + seed + ": " + failed.getCause();
      }
    }
    throw new AssertionError("no seed finds " + this);
  }

  private void compile(Path directory) throws IOException {
    String source = Files.readString(Path.of("src/main/java", in.getName().replace('.', '/') + ".java"));
    assertTrue(source.contains(right), "the source has changed; update " + this);
    Path file = Files.writeString(directory.resolve(in.getSimpleName() + ".java"), source.replace(right, wrong));
    assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null,
        "-proc:none", "-cp", System.getProperty("java.class.path"), "-d", directory.toString(), file.toString()));
  }

  /** Loads this module's classes again, and prefers those in a directory. */
  private static final class Loader extends ClassLoader {
    private final Path directory;

    private Loader(Path directory) {
      super(PlantedFault.class.getClassLoader());
      this.directory = directory;
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      if (!name.startsWith(PlantedFault.class.getPackageName()) || findLoadedClass(name) != null) {
        return super.loadClass(name, resolve);
      }
      String file = name.replace('.', '/') + ".class";
      Path changed = directory.resolve(file);
      try (InputStream code = Files.exists(changed) ? Files.newInputStream(changed) : getResourceAsStream(file)) {
        byte[] bytes = Objects.requireNonNull(code, name).readAllBytes();
        return defineClass(name, bytes, 0, bytes.length);
      } catch (IOException unreadable) {
        throw new ClassNotFoundException(name, unreadable);
      }
    }
  }
}
