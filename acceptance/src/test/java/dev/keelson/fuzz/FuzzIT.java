package dev.keelson.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs Jazzer on each parser, starting from its samples. {@code -Dseed} sets the seed, {@code -Dfuzz.only=YAML,JSON}
 * selects parsers, and {@code -Dfuzz.seconds=300} fuzzes each for that long instead of a fixed number of inputs.
 */
@Tag("store")
final class FuzzIT {
  private static final int INPUT_BYTES_MAX = 4_096;
  /** Only catches endless loops, so that a slow machine does not fail. */
  private static final int INPUT_SECONDS_MAX = 60;
  private static final int SHOWN_LINES = 80;
  private static final Pattern DONE = Pattern.compile("#(\\d+)\\s+DONE\\s+cov: (\\d+)");
  /** Coverage of the libraries that our parsers are built on guides the fuzzer through them. */
  private static final String INSTRUMENTED = "dev.keelson.**:io.netty.handler.codec.http2.**"
      + ":io.netty.handler.codec.http.websocketx.**:org.yaml.snakeyaml.scanner.**:org.yaml.snakeyaml.parser.**";
  /** They look for SQL, LDAP and the like, which parsers do not use, and triple the time that Jazzer needs to start. */
  private static final String SANITIZERS = Stream.of("BigDecimal", "ClojureLangHooks", "Deserialization",
      "ExpressionLanguageInjection", "FilePathTraversal", "LdapInjection", "NamingContextLookup", "OsCommandInjection",
      "ReflectiveCall", "RegexInjection", "RegexRoadblocks", "ScriptEngineInjection", "ServerSideRequestForgery",
      "SqlInjection", "TemplateInjection", "UnsafeSanitizer", "XPathInjection", "XmlParserSsrfGuidance")
      .map("com.code_intelligence.jazzer.sanitizers."::concat).collect(Collectors.joining(":"));
  /** Jazzer scans every jar when it starts. */
  private static final Pattern UNUSED_JAR =
      Pattern.compile("/(kubernetes-|client-java|rocksdb|bc|archunit|vertx|jetcd|cel|jqwik|jnr|kotlin)[^/]*\\.jar$");

  private final int seconds = Integer.getInteger("fuzz.seconds", 0);
  /** Not 0, which makes libFuzzer choose one. */
  private final long seed = Long.getLong("seed", seconds == 0 ? 1 : new SplittableRandom().nextInt(1, 1 << 30));

  static Stream<Parser> parsers() {
    var only = System.getProperty("fuzz.only");
    return only == null ? Stream.of(Parser.values()) : Stream.of(only.split(",")).map(Parser::valueOf);
  }

  @ParameterizedTest
  @MethodSource("parsers")
  void malformed_input_gets_the_error_of_the_parser_within_bounds(Parser parser, @TempDir Path directory)
      throws Exception {
    var corpus = Files.createDirectory(directory.resolve("corpus"));
    var samples = new ArrayList<>(parser.samples());
    samples.addAll(parser.target().samples());
    for (int i = 0; i < samples.size(); i++) {
      assertTrue(samples.get(i).length <= INPUT_BYTES_MAX, "sample " + i + " would be truncated");
      Files.write(corpus.resolve("sample-" + i), samples.get(i));
    }
    var log = directory.resolve("log");
    var jazzer = new ProcessBuilder(command(parser, corpus)).directory(directory.toFile())
        .redirectErrorStream(true).redirectOutput(log.toFile()).start();
    int exitCode;
    try {
      exitCode = jazzer.waitFor();
    } finally {
      jazzer.destroyForcibly();
    }
    var output = Files.readString(log, ISO_8859_1);
    var done = DONE.matcher(output);
    if (exitCode != 0 || !done.find()) {
      fail(finding(parser, output, directory.resolve("finding")));
    }
    System.out.printf("%s: seed %d, %s inputs, %s edges covered%n", parser, seed, done.group(1), done.group(2));
    assertTrue(Integer.parseInt(done.group(2)) > 10, "Jazzer has not instrumented the parser");
  }

  private List<String> command(Parser parser, Path corpus) {
    var classPath = Stream.of(System.getProperty("java.class.path").split(":"))
        .filter(UNUSED_JAR.asPredicate().negate()).collect(Collectors.joining(":"));
    return List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-ea", "-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=" + (seconds == 0 ? 1 : 4),
        "-XX:-OmitStackTraceInFastThrow", "-XX:+EnableDynamicAgentLoading", "-Djdk.attach.allowAttachSelf=true",
        "-XX:ActiveProcessorCount=1", "-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote",
        "--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow",
        "-Djava.io.tmpdir=" + corpus.getParent(), "-Dio.netty.leakDetection.level=disabled",
        "-D" + FuzzEntry.PARSER_PROPERTY + "=" + parser, "-cp", classPath,
        "com.code_intelligence.jazzer.Jazzer", "--target_class=" + FuzzEntry.class.getName(),
        "--instrumentation_includes=" + INSTRUMENTED, "--instrumentation_excludes=dev.keelson.fuzz.**",
        "--custom_hook_includes=" + INSTRUMENTED, "--custom_hook_excludes=dev.keelson.fuzz.**",
        "--disabled_hooks=" + SANITIZERS,
        "-seed=" + seed, seconds == 0 ? "-runs=" + parser.runs : "-max_total_time=" + seconds,
        "-max_len=" + INPUT_BYTES_MAX, "-timeout=" + INPUT_SECONDS_MAX, "-reload=0",
        "-exact_artifact_path=finding", corpus.toString());
  }

  private String finding(Parser parser, String output, Path input) throws IOException {
    var report = output.lines().filter(line -> !line.matches("(#|INFO:|OpenJDK).*"))
        .takeWhile(line -> !line.contains("crashing input"))
        .map(line -> line.replaceAll("[^\t -~]", "?")) // test reports are XML
        .limit(SHOWN_LINES).collect(Collectors.joining("\n"));
    var keep = Files.exists(input)
        ? "Add this line to " + parser.samplesFile() + ":\n" + Parser.line(Files.readAllBytes(input)) + "\n"
        : "";
    return "replay with -Dfuzz.only=" + parser + " -Dseed=" + seed + "\n" + keep + report;
  }
}
