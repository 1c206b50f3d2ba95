package dev.keelson.acceptance.agents;

import static java.util.stream.Collectors.joining;

import dev.keelson.agent.plugin.proto.PluginInfo;
import dev.keelson.images.build.HostPrograms;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs a main class of the tests in a container of the busybox image. The JDK and the classes are mounted from the
 * machine, whose files the nodes share, so no image is built or loaded. The program can use the tests' classes, the
 * agent's protocol messages and gRPC, but neither the product nor JUnit.
 */
final class PodProgram {
  private static final Pattern GRPC_JAR =
      Pattern.compile("(grpc|netty|protobuf-java|guava|failureaccess|perfmark)-.*\\.jar");

  /** These programs do so little that only their start counts. */
  private static final String OPTIONS = "-XX:TieredStopAtLevel=1, -XX:+UseSerialGC, -Xmx64m, -XX:-UsePerfData,"
      + " -XX:+UnlockDiagnosticVMOptions, -XX:-BytecodeVerificationRemote, --sun-misc-unsafe-memory-access=allow,"
      + " --enable-native-access=ALL-UNNAMED, -Dio.netty.jfr.enabled=false";

  private PodProgram() {}

  /**
   * Replaces three items of a manifest's flow sequences: {@code command: [JAVA_COMMAND, ...]}, {@code volumeMounts:
   * [JAVA_MOUNTS, ...]} and {@code volumes: [JAVA_VOLUMES, ...]}.
   */
  static String insert(Class<?> main, String manifest) throws IOException {
    var home = Path.of(System.getProperty("java.home"));
    var java = home.resolve("bin/java");
    var jars = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator)).map(Path::of)
        .filter(entry -> GRPC_JAR.matcher(String.valueOf(entry.getFileName())).matches());
    var classPath = Stream.concat(Stream.of(location(main), location(PluginInfo.class)), jars).distinct().toList();
    var libraries = HostPrograms.libraries(List.of(java, home.resolve("lib/server/libjvm.so"))).stream()
        .filter(library -> !library.startsWith(home)).toList();
    var paths = Stream.of(List.of(home), libraries, classPath).flatMap(List::stream).toList();
    var command = "'%s', %s, -cp, '%s', %s".formatted(
        java, OPTIONS, classPath.stream().map(Path::toString).collect(joining(":")), main.getName());
    return manifest.replace("JAVA_COMMAND", command)
        .replace("JAVA_MOUNTS", items("{name: java-%d, mountPath: '%s', readOnly: true}", paths))
        .replace("JAVA_VOLUMES", items("{name: java-%d, hostPath: {path: '%s'}}", paths));
  }

  private static Path location(Class<?> type) {
    return Path.of(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString()));
  }

  private static String items(String format, List<Path> paths) {
    return IntStream.range(0, paths.size()).mapToObj(i -> format.formatted(i, paths.get(i))).collect(joining(", "));
  }
}
