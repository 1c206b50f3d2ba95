package dev.keelson.agent.runtime.archive;

import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.pod.ImageName;
import dev.keelson.base.worker.Wait;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Imports archives with containerd's client {@code ctr}, because CRI has no call for that. */
public final class CtrImageStore implements ImageStore {
  private static final Pattern UNPACKED = Pattern.compile("unpacking (\\S+) \\(sha\\d+:");
  /** The name that ctr gives to an image whose archive gives a tag only. */
  private static final Pattern TAG_ONLY = Pattern.compile("import-\\d{4}-\\d\\d-\\d\\d(:.+)");

  private static final Duration IMPORT_TIMEOUT = Duration.ofHours(1);
  /** containerd's CRI service learns of an imported image by an event, shortly afterwards. */
  private static final Wait LOOKUP = Wait.atMost(Duration.ofSeconds(30)).every(Duration.ofMillis(20));

  private final String runtimeName;
  private final Path socket;
  private final Predicate<String> present;
  private final Runnable sync;

  /** {@code present} tests whether the CRI service has an image; {@code sync} makes imported images durable. */
  public CtrImageStore(String runtimeName, Path socket, Predicate<String> present, Runnable sync) {
    this.sync = sync;
    this.runtimeName = runtimeName;
    this.socket = socket;
    this.present = present;
  }

  @Override
  public boolean contains(String image) {
    return present.test(image);
  }

  @Override
  public List<String> load(Path archive) throws IOException, InterruptedException {
    if (!runtimeName.equals("containerd")) {
      throw new IOException("archives can be imported into containerd only, and the runtime of --runtime-endpoint is "
          + runtimeName + "; load it with that runtime's own tool");
    }
    var names = new ArrayList<String>();
    for (var name : UNPACKED.matcher(runImport(archive)).results().map(found -> found.group(1)).distinct().toList()) {
      var full = fullName(name, archive);
      if (!full.equals(name)) {
        Tools.HOST.run(ctr("images", "tag", "--force", name, full));
        Tools.HOST.run(ctr("images", "remove", name));
      }
      awaitVisible(full);
      names.add(full);
    }
    sync.run();
    if (names.isEmpty()) {
      throw new IOException("it contains no image with a name; save the image by name and tag, not by its ID");
    }
    return names;
  }

  /** Returns the name under which CRI looks for an image. One without a repository is named after its file. */
  static String fullName(String imported, Path archive) {
    var tagOnly = TAG_ONLY.matcher(imported);
    var stem = ArchiveImports.stem(archive).toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
    return ImageName.of(tagOnly.matches() ? stem + tagOnly.group(1) : imported).toString();
  }

  private String runImport(Path archive) throws IOException, InterruptedException {
    // containerd 2 prints the names only with --local, which 1.6 does not have.
    var command = Tools.HOST.run("ctr", "images", "import", "--help").contains("--local")
        ? ctr("images", "import", "--local", "-") : ctr("images", "import", "-");
    var stages = new ArrayList<ProcessBuilder>();
    var decompressor = decompressor(archive);
    decompressor.ifPresent(program -> stages.add(new ProcessBuilder(program, "-dc").redirectError(Redirect.DISCARD)));
    stages.add(new ProcessBuilder(command).redirectErrorStream(true));
    stages.getFirst().redirectInput(archive.toFile());
    List<Process> processes;
    try {
      processes = ProcessBuilder.startPipeline(stages);
    } catch (IOException missing) {
      throw new IOException(missing.getMessage() + "; install " + decompressor.orElse("containerd"), missing);
    }
    var ended = new CompletableFuture<Boolean>().completeOnTimeout(true, IMPORT_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    var _ = ended.thenRun(() -> processes.forEach(Process::destroyForcibly));
    try {
      var output = new String(processes.getLast().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (processes.getLast().waitFor() != 0) {
        throw new IOException(output.strip().lines().reduce("ctr was killed", (_, last) -> last)
            + "; it must be a complete docker-save or OCI archive for this machine's architecture");
      }
      return output;
    } finally {
      ended.complete(true);
    }
  }

  /** Detects the compression by content, because compressed archives are often named {@code .tar}. */
  private static Optional<String> decompressor(Path archive) throws IOException {
    try (InputStream in = Files.newInputStream(archive)) {
      var magic = HexFormat.of().formatHex(in.readNBytes(4));
      if (magic.startsWith("1f8b")) {
        return Optional.of("gzip");
      }
      // pzstd begins with a skippable frame.
      return magic.matches("28b52ffd|5.2a4d18") ? Optional.of("zstd") : Optional.empty();
    }
  }

  private void awaitVisible(String image) throws IOException, InterruptedException {
    if (!LOOKUP.until(() -> present.test(image))) {
      throw new IOException("containerd does not list " + image + " after the import; see containerd's log");
    }
  }

  private String[] ctr(String... arguments) {
    return Stream.concat(Stream.of("ctr", "--address", socket.toString(), "--namespace", "k8s.io"),
        Stream.of(arguments)).toArray(String[]::new);
  }
}
