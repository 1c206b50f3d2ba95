package dev.keelson.agent.volume.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.keelson.agent.linux.OwnedFiles;
import dev.keelson.agent.volume.jail.Bind;
import dev.keelson.agent.volume.jail.Jail;
import dev.keelson.agent.volume.jail.WriteGuard;
import dev.keelson.base.file.AtomicFile;
import dev.keelson.base.worker.Threads;
import dev.keelson.base.worker.Wait;
import dev.keelson.orchestrator.value.RecordJson;
import dev.keelson.orchestrator.volume.data.JobItem;
import dev.keelson.orchestrator.volume.data.Repository;
import dev.keelson.orchestrator.volume.data.RepositoryOptions;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Runs restic, in a jail, on the repository of one volume. */
final class Restic {
  private static final String S3 = "s3://";
  private static final String DATA = "/data";
  /** restic 0.14 reports only the first eight digits of a new snapshot's id. */
  private static final Pattern ID = Pattern.compile("[0-9a-f]{8,64}");
  /** Newer versions retry an unreachable bucket for a quarter of an hour. */
  private static final int CONNECT_SECONDS = 60;
  private static final Pattern PERCENT = Pattern.compile("\\] +(\\d+)\\.\\d+%");
  private static final int KIB = 1_024;
  /** A repair copies its packs, of about 16 MiB each, into the jail's memory. */
  private static final int PACKS_AT_ONCE = 4;
  private static final Duration LOCK_POLL = Duration.ofSeconds(5);
  private static final int LOCK_POLLS_MAX = 36;

  private final Repositories runner;
  private final Repository repository;
  private final Optional<Gateway> gateway;
  private final String name;
  private final String password;
  private final String location;

  /** @param complete false if files vanished or could not be read */
  record Snapshot(String id, boolean complete, long bytes) {}

  /** A line of {@code --json}. */
  record Report(@JsonProperty("percent_done") double done, @JsonProperty("snapshot_id") String snapshot,
      @JsonProperty("total_bytes_processed") long bytes) {}

  /** The output of {@code stats}. */
  record Statistics(@JsonProperty("total_size") long bytes) {}

  /** An element of the output of {@code snapshots}. */
  record Listed(String id) {}

  /** @param gateway present for an append-only repository */
  Restic(Repositories runner, Repository repository, Optional<Gateway> gateway, JobItem item) throws IOException {
    this.runner = runner;
    this.repository = repository;
    this.password = item.password();
    this.gateway = gateway;
    this.name = item.repositoryName();
    this.location = repository.base() + "/" + name;
    if (!item.snapshots().stream().allMatch(ID.asMatchPredicate())) {
      throw new IOException("a snapshot id of volume " + item.volume() + " is malformed; correct it in the ConfigMap"
          + " kube-system/keelson-volume-" + item.volume());
    }
    if (!hasBase(repository)) {
      throw new IOException("the directory " + repository.base() + " does not exist on this node; create or mount it");
    }
  }

  static boolean hasBase(Repository repository) {
    var base = repository.base();
    return base.startsWith(S3) || (base.startsWith("/") && Files.isDirectory(Path.of(base)));
  }

  String location() {
    return location;
  }

  boolean isAppendOnly() {
    return gateway.isPresent();
  }

  /** Empty for S3. */
  Optional<Path> directory() {
    return location.startsWith(S3) ? Optional.empty() : Optional.of(Path.of(location));
  }

  /** Returns the ids that the repository has, in the given order; empty if there is no repository. */
  Optional<List<String>> existing(List<String> ids) throws IOException, InterruptedException {
    var all = directory().isPresent() ? listDirectory() : listBucket();
    return all.map(found -> ids.stream().filter(id -> found.stream().anyMatch(each -> each.startsWith(id))).toList());
  }

  /** Avoids running restic, which at each start spends a fraction of a second on deriving the key. */
  private Optional<List<String>> listDirectory() throws IOException {
    List<String> ids;
    try (var files = Files.list(Path.of(location, "snapshots"))) {
      ids = files.map(file -> file.getFileName().toString()).filter(ID.asMatchPredicate()).toList();
    } catch (NoSuchFileException absent) {
      ids = List.of();
    }
    return Files.notExists(Path.of(location, "config")) ? Optional.empty() : Optional.of(ids);
  }

  private Optional<List<String>> listBucket() throws IOException, InterruptedException {
    var ids = new ArrayList<String>();
    var process = start(List.of(), false, List.of("list", "snapshots"));
    var inTime = process.onExit().orTimeout(CONNECT_SECONDS, TimeUnit.SECONDS);
    var _ = inTime.whenCompleteAsync((_, _) -> Jail.kill(process), task -> Threads.startPlatform("restic kill", task));
    var exit = ProcessResult.await(process, ids::add);
    if (exit.code() == 0) {
      return Optional.of(ids);
    }
    if (ResticErrors.isAbsent(exit)) {
      return Optional.empty();
    }
    throw inTime.isCompletedExceptionally() && exit.errors().isBlank()
        ? ResticErrors.unreachable(location, "no response in " + CONNECT_SECONDS + " s")
        : ResticErrors.explain(exit, location);
  }

  /** Creates the repository, which must be absent. */
  void init() throws IOException, InterruptedException {
    if (directory().isPresent()) {
      if (!OwnedFiles.entries(Path.of(location, "snapshots")).isEmpty()) {
        throw new IOException(location + " has snapshots, but no file \"config\"; bring it back, or delete the rest");
      }
      WriteGuard.requireSpace(Path.of(repository.base()));
      var _ = Jail.find("restic"); // without restic, no directory is left behind
      Files.createDirectories(Path.of(location));
    }
    check(write(List.of(), List.of("init"), Optional.empty(), _ -> { }));
  }

  /**
   * Saves a snapshot. Without a parent it reads every file: restic would choose the newest snapshot, which may be the
   * live pass of a failed backup.
   *
   * @param live whether files may vanish meanwhile
   * @param attempt see {@link RepositoryOptions#attempt}
   */
  Snapshot backup(Path data, Optional<String> parent, boolean live, String attempt, Consumer<String> percent)
      throws IOException, InterruptedException {
    var summaries = new ArrayList<Report>();
    var arguments = new ArrayList<>(
        List.of("backup", "--json", "--host=keelson", parent.map(id -> "--parent=" + id).orElse("--force"), DATA));
    if (!attempt.isEmpty()) {
      arguments.add(tag(attempt));
    }
    var binds = List.of(new Bind(data, DATA, false));
    Consumer<String> output = line -> report(line, percent, summaries::add);
    var exit = live ? writeWhenUnlocked(binds, arguments, directory(), output) // no pods are paused meanwhile
        : write(binds, arguments, directory(), output);
    if (summaries.isEmpty() || !(exit.code() == 0 || (live && exit.code() == ResticErrors.INCOMPLETE))) {
      throw ResticErrors.explain(exit, location);
    }
    return new Snapshot(summaries.getLast().snapshot(), exit.code() == 0, summaries.getLast().bytes());
  }

  /** Returns the snapshots that were saved with this {@link RepositoryOptions#attempt}. */
  List<String> snapshotsOfAttempt(String attempt) throws IOException, InterruptedException {
    var json = read("snapshots", "--json", tag(attempt)).getBytes(UTF_8);
    return Stream.of(RecordJson.decode(json, Listed[].class)).map(Listed::id).toList();
  }

  private static String tag(String attempt) {
    return "--tag=attempt-" + attempt;
  }

  /** Checks the structure, and reads a part of the data. Empty if nothing is damaged. */
  Optional<CheckErrors> check(String read, Consumer<String> progress) throws IOException, InterruptedException {
    var errors = new CheckErrors();
    progress.accept("checking");
    var arguments = read.isEmpty() ? List.of("check") : List.of("check", "--read-data-subset=" + read);
    var exit = ProcessResult.await(start(List.of(), false, arguments), line -> PERCENT.matcher(line).results()
        .forEach(done -> progress.accept("checking: " + done.group(1) + "%")), errors::add);
    if (exit.mentions("repository contains errors", "loadindex returned errors")) {
      return Optional.of(errors);
    }
    check(exit);
    return Optional.empty();
  }

  /** Whether the index has all data of a snapshot. {@code restic check} does not name the damaged ones. */
  boolean isIntact(String id) throws IOException, InterruptedException {
    var exit = ProcessResult.await(start(List.of(), false, List.of("stats", "--mode=raw-data", id)), _ -> { });
    if (exit.mentions("not found", "ignoring \"")) { // the exit code is 0 if the snapshot itself is unreadable
      return false;
    }
    check(exit);
    return true;
  }

  /** Returns the total size of a snapshot's files. */
  long bytes(String id) throws IOException, InterruptedException {
    return RecordJson.decode(read("stats", "--json", id).getBytes(UTF_8), Statistics.class).bytes();
  }

  /** restic has the command since 0.16. */
  boolean hasRepairCommand() throws IOException, InterruptedException {
    return read("help").lines().anyMatch(line -> line.strip().startsWith("repair "));
  }

  void rebuildIndex() throws IOException, InterruptedException {
    var arguments = hasRepairCommand() ? List.of("repair", "index") : List.of("rebuild-index");
    check(writeWhenUnlocked(List.of(), arguments, Optional.empty(), _ -> { }));
  }

  /** Returns whether the repair worked, which needs restic 0.17. */
  boolean repairPacks(List<String> ids) throws IOException, InterruptedException {
    for (var batch : ids.stream().gather(Gatherers.windowFixed(PACKS_AT_ONCE)).toList()) {
      var arguments = Stream.concat(Stream.of("repair", "packs"), batch.stream()).toList();
      if (write(List.of(), arguments, Optional.empty(), _ -> { }).code() != 0) {
        return false;
      }
    }
    return true;
  }

  /** Also works on a disk that is nearly full, because pruning is the way to get room. */
  void forget(List<String> ids, boolean prune) throws IOException, InterruptedException {
    if (!ids.isEmpty()) {
      var arguments = Stream.concat(Stream.of("forget", "--prune=" + prune), ids.stream()).toList();
      check(write(List.of(), arguments, Optional.empty(), _ -> { }));
    }
  }

  /** @param compare whether to read the restored files again, and compare them with the snapshot's checksums */
  void extract(String id, Path data, boolean compare, Consumer<String> percent)
      throws IOException, InterruptedException {
    var arguments = new ArrayList<>(List.of("restore", id, "--json", "--target=/", "--verify=" + compare));
    if (read("restore", "--help").contains("--sparse")) {
      arguments.add("--sparse");
    }
    var process = start(List.of(new Bind(data, DATA, true)), false, arguments);
    check(ProcessResult.await(process, line -> report(line, percent, _ -> { })));
  }

  private static void report(String line, Consumer<String> percent, Consumer<Report> summary) {
    try {
      var report = RecordJson.parse(line, Report.class);
      if (!report.snapshot().isEmpty()) {
        summary.accept(report);
      } else if (report.done() > 0) {
        percent.accept(Math.min(100, (int) (100 * report.done())) + "%");
      }
    } catch (IllegalArgumentException _) {
      // Older versions print plain text too.
    }
  }

  /** Like {@link #write}, but waits for a while, if a server may be pruning the repository. */
  private ProcessResult writeWhenUnlocked(List<Bind> binds, List<String> arguments, Optional<Path> growing,
      Consumer<String> output) throws IOException, InterruptedException {
    for (var attempts = Wait.forever().every(LOCK_POLL).start(); ; attempts.awaitNext()) {
      var exit = write(binds, arguments, growing, output);
      if (!ResticErrors.isLocked(exit) || !runner.sharesRepositories(repository)
          || attempts.failures() == LOCK_POLLS_MAX) {
        return exit;
      }
    }
  }

  /** @param growing a directory whose disk must not fill up */
  private ProcessResult write(List<Bind> binds, List<String> arguments, Optional<Path> growing, Consumer<String> output)
      throws IOException, InterruptedException {
    var exit = writeOnce(binds, arguments, growing, output);
    return ResticErrors.isLocked(exit) && unlock() ? writeOnce(binds, arguments, growing, output) : exit;
  }

  private ProcessResult writeOnce(List<Bind> binds, List<String> arguments, Optional<Path> growing,
      Consumer<String> output) throws IOException, InterruptedException {
    if (growing.isEmpty()) {
      return ProcessResult.await(start(binds, true, arguments), output);
    }
    WriteGuard.requireSpace(growing.get());
    var process = start(binds, true, arguments);
    return WriteGuard.during(growing.get(), growing.get(), () -> Jail.kill(process),
        () -> ProcessResult.await(process, output));
  }

  /** Removes the locks if all are stale, and returns whether they were. */
  private boolean unlock() throws IOException, InterruptedException {
    for (var id : read("list", "locks").lines().filter(ID.asMatchPredicate()).toList()) {
      var lock = RecordJson.parse(read("cat", "lock", id), ResticLock.class);
      if (!lock.isExpired() && (runner.sharesRepositories(repository) || !lock.isAbandoned())) {
        return false;
      }
    }
    check(writeOnce(List.of(), List.of("unlock", "--remove-all"), Optional.empty(), _ -> { }));
    return true;
  }

  private String read(String... arguments) throws IOException, InterruptedException {
    var lines = new ArrayList<String>();
    check(ProcessResult.await(start(List.of(), false, List.of(arguments)), lines::add));
    return String.join("\n", lines);
  }

  private void check(ProcessResult exit) throws IOException {
    if (exit.code() != 0) {
      throw ResticErrors.explain(exit, location);
    }
  }

  /** Readers take no lock, so neither a read-only repository nor the lock of a lost machine stops a restore. */
  private Process start(List<Bind> data, boolean writes, List<String> arguments)
      throws IOException, InterruptedException {
    var binds = new ArrayList<>(data);
    var environment = new HashMap<>(repository.environment());
    environment.keySet().removeIf(key -> !key.startsWith("AWS_")); // others can make restic run programs
    environment.put("RESTIC_PASSWORD", password);
    environment.put("RESTIC_PROGRESS_FPS", "1");
    long limit = Math.ceilDiv(runner.bandwidth(), KIB);
    var command = new ArrayList<>(
        List.of("restic", "--limit-upload=" + limit, "--limit-download=" + limit, "--no-lock=" + !writes));
    if (directory().isPresent()) {
      binds.add(new Bind(Path.of(location), "/repository", writes));
      command.addAll(List.of("--repo=/repository", "--no-cache"));
    } else {
      binds.add(new Bind(Files.createDirectories(runner.cache()), "/cache", true));
      command.add("--cache-dir=/cache");
      command.addAll(gateway.isPresent() ? throughGateway(gateway.get(), environment) : inBucket(environment));
    }
    command.addAll(arguments);
    if (arguments.contains("packs")) { // it copies them to its working directory, which in the jail is read-only
      binds.add(new Bind(Jail.find("restic"), "/restic", false));
      command.addAll(0, List.of("sh", "-c", "cd /tmp && exec /restic \"$@\""));
    }
    return runner.jail().start(binds, environment, command);
  }

  /** Returns the flags for S3, and adds its variables. */
  private List<String> inBucket(Map<String, String> environment) throws IOException {
    environment.put("AWS_DEFAULT_REGION", repository.region());
    // restic would otherwise put the bucket into the host name for Amazon and Google.
    return withCa(repository.caPem(), "--option=s3.bucket-lookup=path",
        "--repo=s3:" + repository.endpoint() + "/" + location.substring(S3.length()));
  }

  /** The ticket is in a variable, which other accounts cannot read. The server holds each upload in memory. */
  private List<String> throughGateway(Gateway server, Map<String, String> environment) throws IOException {
    environment.put("RESTIC_REPOSITORY", "rest:https://node:" + URLEncoder.encode(repository.ticket(), UTF_8) + "@"
        + URI.create(server.url()).getRawAuthority() + Repository.GATEWAY_PATH + name + "/");
    return withCa(server.caPem(), "--option=rest.connections=4", "--pack-size=4");
  }

  private List<String> withCa(String pem, String... flags) throws IOException {
    if (pem.isEmpty()) {
      return List.of(flags);
    }
    AtomicFile.writePublic(runner.cache().resolve("ca.pem"), pem);
    return Stream.concat(Stream.of(flags), Stream.of("--cacert=/cache/ca.pem")).toList();
  }
}
