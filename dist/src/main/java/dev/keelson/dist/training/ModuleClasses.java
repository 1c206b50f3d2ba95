package dev.keelson.dist.training;

import java.io.File;
import java.io.IOException;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;

/** Adds classes to the AOT cache that a training run cannot execute, because it has neither root nor containers. */
public final class ModuleClasses {
  private static final Pattern CLASS = Pattern.compile("([\\w$]+/[\\w$/]+)\\.class");

  private ModuleClasses() {}

  /** Loads all classes of these modules, such as {@code agent}, without initializing them. */
  public static void load(String... modules) throws IOException {
    var wanted = Pattern.compile(".*/keelson-(" + String.join("|", modules) + ")-[^/]*\\.jar");
    for (var entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      if (wanted.matcher(entry).matches()) {
        try (var jar = new JarFile(entry)) {
          jar.stream().map(ZipEntry::getName).map(CLASS::matcher).filter(name -> name.matches())
              .forEach(name -> loadClass(name.group(1).replace('/', '.')));
        }
      }
    }
  }

  private static void loadClass(String name) {
    try {
      Class.forName(name, false, ModuleClasses.class.getClassLoader());
    } catch (ClassNotFoundException missing) {
      throw new IllegalStateException("cannot load " + name + ", although its jar lists it", missing);
    }
  }
}
