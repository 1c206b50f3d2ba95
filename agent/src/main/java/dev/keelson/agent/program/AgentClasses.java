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
 * Loads the classes of the agent, and of the commands that share its AOT cache, during the training run. The build
 * cannot run them, because it has neither root nor containers.
 */
public final class AgentClasses {
  private static final Pattern JAR = Pattern.compile(".*/keelson-(agent|setup|localcluster)-[^/]*\\.jar");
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
      throw new IllegalStateException("cannot load " + name + ", although its jar lists it", missing);
    }
  }

  /** Loads the classes of the CRI client. */
  private static void askNobody() {
    try (var cri = Cri.open(Path.of("no-such-socket"))) {
      cri.version();
    } catch (CriFailure expected) {
      // Nobody listens there.
    }
  }
}
