package dev.keelson.agent.program;

import dev.keelson.agent.runtime.cri.Cri;
import dev.keelson.agent.runtime.cri.CriFailure;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;

/**
 * What an agent runs besides what hollow nodes do. In the training run of a build Java learns which classes to keep
 * ready for later starts, but a build has neither root nor containers, which an agent needs.
 */
public final class AgentClasses {
  private static final Pattern JAR = Pattern.compile(".*/keelson-agent-[^/]*\\.jar");
  private static final Pattern CLASS = Pattern.compile("([\\w$]+/[\\w$/]+)\\.class");

  private AgentClasses() {}

  public static void load() throws IOException {
    for (var place : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      if (JAR.matcher(place).matches()) {
        try (var jar = new JarFile(place)) {
          jar.stream().map(ZipEntry::getName).map(CLASS::matcher).filter(name -> name.matches())
              .forEach(name -> load(name.group(1).replace('/', '.')));
        }
      }
    }
    askNobody();
  }

  private static void load(String name) {
    try {
      Class.forName(name, false, AgentClasses.class.getClassLoader());
    } catch (ClassNotFoundException missing) {
      throw new IllegalStateException("the jar has it", missing);
    }
  }

  /** For what it takes to speak to a container runtime. */
  private static void askNobody() {
    try (var cri = Cri.open(Path.of("no-such-socket"))) {
      cri.version();
    } catch (CriFailure expected) {
      // Nobody listens there.
    }
  }
}
