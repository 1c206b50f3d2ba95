package dev.keelson.raft.ratis.internal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationTargetException;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RatisInternalsTest {
  @Test
  void every_name_resolves() throws IOException {
    RatisInternals.requireAll();
  }

  @ParameterizedTest
  @CsvSource({
      "cacheEviction, raftlog.segmented.SegmentedRaftLog.cacheEviction",
      "catchUp, impl.FollowerInfoImpl.catchUp()"})
  void a_missing_name_is_reported(String renamed, String reported) throws Exception {
    var check = new RenamingLoader(renamed).loadClass(RatisInternals.class.getName()).getMethod("requireAll");
    var failure = assertThrows(InvocationTargetException.class, () -> check.invoke(null)).getCause();
    assertEquals("this version of Apache Ratis is not supported: it lacks org.apache.ratis.server." + reported
        + ". Use the Ratis libraries that were released with this version of Keelson",
        assertInstanceOf(IOException.class, failure).getMessage());
  }

  /** Loads this module again, with a Ratis in which one name begins with another letter. */
  private static final class RenamingLoader extends ClassLoader {
    private final String renamed;

    RenamingLoader(String renamed) {
      super(RatisInternalsTest.class.getClassLoader());
      this.renamed = renamed;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      boolean ratis = name.startsWith("org.apache.ratis.");
      if (!ratis && !name.startsWith("dev.keelson.raft.")) {
        return super.loadClass(name, resolve);
      }
      Class<?> loaded = findLoadedClass(name);
      if (loaded != null) {
        return loaded;
      }
      try (InputStream in = Objects.requireNonNull(getResourceAsStream(name.replace('.', '/') + ".class"))) {
        String content = new String(in.readAllBytes(), ISO_8859_1);
        byte[] bytes = (ratis ? content.replace(renamed, "x" + renamed.substring(1)) : content).getBytes(ISO_8859_1);
        return defineClass(name, bytes, 0, bytes.length);
      } catch (IOException unreadable) {
        throw new ClassNotFoundException(name, unreadable);
      }
    }
  }
}
