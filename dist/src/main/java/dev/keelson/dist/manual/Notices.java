package dev.keelson.dist.manual;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/** Prints the third-party notices for the jars and the Java runtime that an installed tree really has. */
public final class Notices {
  private static final Pattern LEGAL_FILE = Pattern.compile("(?i).*(licen[sc]e|notice|copying)[^/.]*(\\.txt|\\.md)?");

  private final StringBuilder summary = new StringBuilder("Keelson includes the following third-party software.\n");
  /** Maps each distinct license text to the places where it was found. */
  private final Map<String, List<String>> texts = new LinkedHashMap<>();

  private Notices() {}

  /** Arguments: the tree, and the directory with third-party.txt and licenses/. */
  public static void main(String[] args) throws IOException {
    System.out.write(of(Path.of(args[0]), Path.of(args[1])).getBytes(StandardCharsets.UTF_8));
    System.out.flush();
  }

  static String of(Path tree, Path sources) throws IOException {
    var components = ThirdParty.readAll(sources);
    var jars = files(tree.resolve("lib")).stream().filter(file -> file.toString().endsWith(".jar")).toList();
    var unknown = jars.stream().filter(jar -> components.stream().noneMatch(component -> component.has(jar)))
        .map(jar -> jar.getFileName().toString()).filter(name -> !name.startsWith("keelson-")).toList();
    if (!unknown.isEmpty()) {
      throw new IOException("no license is known for " + unknown + "; add it to " + sources.resolve("third-party.txt"));
    }
    var notices = new Notices();
    for (var component : components) {
      var own = jars.stream().filter(component::has).toList();
      if (!own.isEmpty() || component.isNative()) {
        notices.add(component, own, component.license().equals("Apache-2.0") ? tree.resolve("LICENSE")
            : sources.resolve("licenses/" + component.license() + ".txt"));
      }
    }
    for (var jar : jars) {
      notices.addLegalFiles(jar);
    }
    notices.addRuntime(tree);
    return notices.text();
  }

  private void add(ThirdParty component, List<Path> jars, Path license) throws IOException {
    summary.append("\n%s <%s>\n  Copyright (c) %s\n  License: %s\n"
        .formatted(component.name(), component.page(), component.copyright(), component.license()));
    jars.forEach(jar -> summary.append("  lib/").append(jar.getFileName()).append('\n'));
    addText("License " + component.license(), Files.readAllBytes(license));
  }

  private void addLegalFiles(Path jar) throws IOException {
    try (var zip = new ZipFile(jar.toFile())) {
      for (var entry : Collections.list(zip.entries())) {
        if (LEGAL_FILE.matcher(entry.getName()).matches()) {
          addText("lib/" + jar.getFileName() + ": " + entry.getName(), zip.getInputStream(entry).readAllBytes());
        }
      }
    }
  }

  private void addRuntime(Path tree) throws IOException {
    summary.append("""

        OpenJDK %s <https://openjdk.org/>
          Copyright (c) Oracle and/or its affiliates, and others
          License: GPL-2.0 with the Classpath Exception
          Source code: https://github.com/openjdk/jdk%du
          runtime/
        """.formatted(Runtime.version(), Runtime.version().feature()));
    for (var file : files(tree.resolve("runtime/legal"))) {
      addText(tree.relativize(file).toString(), Files.readAllBytes(file));
    }
  }

  private void addText(String origin, byte[] bytes) {
    var text = new String(bytes, StandardCharsets.UTF_8).replace("\r", "").stripTrailing();
    var origins = texts.computeIfAbsent(text, _ -> new ArrayList<>());
    if (!origins.contains(origin)) {
      origins.add(origin);
    }
  }

  private String text() {
    var all = new StringBuilder(summary);
    var rule = "=".repeat(80);
    texts.forEach((text, origins) -> all.append("\n%s\n%s\n%1$s\n\n%s\n"
        .formatted(rule, String.join("\n", origins), text)));
    return all.toString();
  }

  private static List<Path> files(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.filter(Files::isRegularFile).sorted().toList();
    }
  }
}
