package dev.keelson.setup.install;

import dev.keelson.agent.linux.OwnedFiles;
import dev.keelson.api.etcd.member.DirectoryException;
import dev.keelson.api.etcd.offline.MemberCopy;
import dev.keelson.api.etcd.offline.Successor;
import dev.keelson.base.Causes;
import dev.keelson.base.TextFile;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.join.JoinToken;
import dev.keelson.orchestrator.operations.backup.BackupSource;
import dev.keelson.orchestrator.operations.backup.ScheduleFlags;
import dev.keelson.orchestrator.operations.backup.file.BackupFile;
import dev.keelson.orchestrator.operations.backup.file.BackupSecret;
import dev.keelson.orchestrator.operations.backup.s3.S3Flags;
import dev.keelson.orchestrator.operations.backup.s3.S3Url;
import dev.keelson.orchestrator.operations.restore.RestoredCluster;
import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.setup.config.MachineConfig;
import dev.keelson.setup.config.Program;
import dev.keelson.setup.install.Replacement.Part;
import dev.keelson.setup.machine.MachineLayout;
import dev.keelson.store.model.StoreFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Computes the {@link Plan} of a restore, and builds the new member in the {@link Staging}. Closing it removes that
 * member unless it has been put in place, so a restore that is refused leaves nothing behind. Only the command's thread
 * uses it.
 */
final class RestorePlanner implements AutoCloseable {
  /** Twice the free space below which a member refuses writes. */
  private static final long RESERVE_BYTES = 256L << 20;

  private final MachineLayout layout;
  private final Cluster cluster;
  private final Progress progress;
  private final Host host;
  private final Request request;
  private final MachineConfig onDisk;
  private final MachineConfig own;
  private final MachineFiles files;
  private final Staging staging;
  private final boolean hadDirectory;
  private boolean sourceTakesWrites;

  @FunctionalInterface
  private interface Step {
    void run() throws IOException, DirectoryException;
  }

  RestorePlanner(MachineLayout layout, Cluster cluster, Progress progress, Request request) throws IOException {
    this.layout = layout;
    this.cluster = cluster;
    this.progress = progress;
    this.host = progress.host();
    this.request = request;
    this.onDisk = MachineConfig.read(layout);
    this.own = new AddressChange(onDisk, request, host).apply();
    this.files = MachineFiles.of(layout, new ConfigPlan(layout, request, own).withFlags());
    this.staging = new Staging(files.serverData());
    this.hadDirectory = Files.exists(files.serverData());
    new ExistingSetup(layout, own).checkDirectories(files);
  }

  /** The token that this machine has as a server. */
  Optional<JoinToken> serverToken() throws IOException {
    return JoinToken.read(files.serverToken());
  }

  ScheduleFlags backupSettings() {
    return ScheduleFlags.parseFrom(own.flags(Program.SERVER));
  }

  /** Opens a backup. A download goes to an unlinked file on the data disk, which needs room for the store anyway. */
  BackupFile open(String location, S3Flags s3) throws IOException {
    if (S3Url.isS3Url(location)) {
      s3.check();
      progress.step("Downloading " + S3Url.parse(location));
      Installer.createPrivate(files.serverData());
    }
    try {
      return BackupSource.open(location, s3, files.serverData());
    } catch (IOException failed) {
      throw new UserError(Causes.of(failed), failed);
    }
  }

  /**
   * Plans the restore of a backup.
   *
   * @param replacesCluster whether the machine may belong to another cluster than the backup
   * @param allowsOutside whether the backup may create files outside Keelson's directories
   */
  Plan fromBackup(BackupFile file, BackupSecret secret, boolean replacesCluster, boolean allowsOutside)
      throws IOException {
    if (staging.unfinishedSource().filter(String::isEmpty).isPresent()) {
      throw new UserError("a restore was interrupted: finish it with \"keelson restore\" first");
    }
    var backup = file.unlock(secret);
    var keys = backup.contents().keys();
    var manifest = file.manifest();
    progress.step("Unpacking the backup that " + manifest.server() + " took at " + manifest.time());
    stage(0, () -> backup.extractStore(new Successor(staging.directory()).store()));
    boolean isForeign = isForeign(keys);
    if (isForeign && !replacesCluster) {
      throw new UserError(file.name() + " is a backup of another cluster than this machine's: choose another backup, or"
          + " add --replace-cluster to move this machine's cluster data aside");
    }
    var config = RestoredConfig.withNames(
        new RestoredConfig(own, request).with(backup.contents(), files.pki(), isForeign),
        keys.getOrDefault(Replacement.NAMES_FILE, isForeign ? "" : ownNames()));
    var token = JoinToken.parse(keys.getOrDefault(JoinToken.SERVER_FILE, "").strip()).or(secret::token);
    var chosen = new ConfigPlan(layout, request, own).withFlags();
    var contents = new RestoredFiles(layout, files.pki(), chosen, allowsOutside).select(
        backup.contents(), new ConfigPlan(layout, request, config).withFlags(),
        new RestoredCluster(staging.directory()).sharedValues(), progress);
    var plan = plan(config, token,
        Optional.of(new Replacement(EnumSet.allOf(Part.class), contents, Optional.of(file.name()))));
    new RestoredConfig(own, request).checkFiles(plan.config(), files.pki(), backup.contents());
    if (!isForeign && token.isPresent() && serverToken().filter(last -> !last.equals(token.get())).isPresent()) {
      progress.step("The backup's server token becomes valid again; if it has leaked, run \"keelson token --as=server"
          + " --rotate\" after the restore");
    }
    return startNewCluster(plan);
  }

  /** Whether the backup is of another cluster. After a CA rotation, this machine's Node shows that it is not. */
  private boolean isForeign(Map<String, String> keys) throws IOException {
    var trusted = new ArrayList<>(files.serverAuthorities());
    files.nodeCredentials().ifPresent(credentials -> trusted.addAll(credentials.authorities()));
    var saved = keys.containsKey("ca.crt") ? Certificates.parse(keys.get("ca.crt"), "the backup's ca.crt")
        : List.<X509Certificate>of();
    var uid = files.nodeUid();
    return !trusted.isEmpty() && Collections.disjoint(trusted, saved) && !(uid.isPresent()
        && new RestoredCluster(staging.directory()).hasNode(own.agent("node-name").orElse(""), uid.get()));
  }

  /**
   * Plans a restore from this server's own data: after the loss of the majority, for the only server at a new address,
   * or to continue an interrupted restore.
   *
   * @param allowsOlder whether another surviving server may have more writes
   */
  Plan fromOwnData(boolean allowsOlder) throws IOException, InterruptedException {
    var config = RestoredConfig.withNames(new RestoredConfig(own, request).withoutJoin(), ownNames());
    var replacement = Replacement.of(Set.of(Part.MEMBER, Part.NODE_CREDENTIALS), Optional.of(""));
    var interrupted = staging.unfinishedSource();
    if (interrupted.filter(backup -> !backup.isEmpty()).isPresent()) {
      throw new UserError("the restore of " + interrupted.get() + " was interrupted: run it again, with that file");
    }
    if (interrupted.isPresent()) {
      return plan(config, serverToken(), Optional.of(
          Files.exists(staging.member()) ? replacement : Replacement.of(Set.of(Part.NODE_CREDENTIALS))));
    }
    var id = files.memberId().orElseThrow(() -> new UserError(files.serverData() + " has no usable data of a server:"
        + " name a backup, as in \"keelson restore FILE --token-file=PATH\""));
    if (request.action() == Action.RESTORE && isRestoredAlready()) {
      progress.step("This server has been restored already");
      return plan(config, serverToken(), Optional.empty());
    }
    var ahead = request.action() == Action.RESTORE && !allowsOlder ? cluster.serverAhead(files) : Optional.empty();
    if (ahead.isPresent()) {
      throw new UserError("the server " + ahead.get() + " has writes that this one lacks: run the command there, or"
          + " add --allow-older to lose them");
    }
    progress.step("Copying this server's data");
    copyOwnData();
    var members = new Successor(staging.directory()).members().stream().map(Long::toHexString).toList();
    if (!members.contains(id)) {
      throw new UserError("this server has left its cluster, or has never finished joining, so its data is incomplete:"
          + " run the command on another server, or name a backup");
    }
    if (request.action() == Action.REJOIN && members.size() > 1) {
      throw new UserError("the other servers must learn this server's new address: give the value that \"keelson token"
          + " --as=server\" prints on one of them, or, if the majority is lost, run \"keelson restore\"");
    }
    sourceTakesWrites = request.action() == Action.REJOIN;
    return startNewCluster(plan(config, serverToken(), Optional.of(replacement)));
  }

  /** Copies the data again after the stop, because a cluster's only server acknowledges writes until it is stopped. */
  void recopyAfterStop(Plan plan) throws IOException {
    if (sourceTakesWrites) {
      progress.step("Copying this server's data again, with its last writes");
      copyOwnData();
      var _ = startNewCluster(plan);
    }
  }

  private void copyOwnData() throws IOException {
    var log = own.server("wal-dir").filter(text -> !text.isEmpty()).map(Path::of);
    stage(new MemberCopy(files.serverData(), log).bytes(),
        () -> new Successor(staging.directory()).copyFrom(files.serverData(), log));
  }

  /** Refuses a cluster that has its majority, unless that is only this server after a restore. */
  private boolean isRestoredAlready() throws IOException, InterruptedException {
    var member = new Successor(files.serverData());
    if (member.awaitsStart()) {
      return true;
    }
    progress.step("Checking that the majority is lost");
    var members = cluster.sizeIfQuorate(files);
    if (members.isPresent() && !(members.get() == 1 && member.isBootstrapped())) {
      throw new UserError("the cluster still has its majority, so there is nothing to recover: replace a lost server"
          + " with \"keelson remove\" and \"keelson join\", or name a backup to go back to it");
    }
    return members.isPresent();
  }

  private String ownNames() throws IOException {
    return TextFile.textIfExists(files.pki().resolve(Replacement.NAMES_FILE));
  }

  private Plan plan(MachineConfig base, Optional<JoinToken> known, Optional<Replacement> replacement)
      throws IOException {
    var editor = new ConfigPlan(layout, request, base);
    var config = editor.withFlags();
    request.role().programs().forEach(config::check);
    var identity = Identity.choose(request, base, host, files.joinedName(), Optional.empty());
    var token = known.orElseGet(() -> JoinToken.forServers(new SecureRandom()));
    config = editor.withOwnServer(editor.complete(config, identity, Map.of(), host.addresses()), token, identity);
    return new Plan(request.action(), request.role(), identity, onDisk, config, MachineFiles.of(layout, config),
        Optional.empty(), Optional.of(token), replacement);
  }

  private Plan startNewCluster(Plan plan) throws IOException {
    build(() -> new RestoredCluster(staging.directory())
        .startNewCluster(plan.peerUrls(), files.serverData(), host.now()));
    return plan;
  }

  /** {@code bytes} is how much the step writes, or 0 if that is not known. */
  private void stage(long bytes, Step step) throws IOException {
    Installer.createPrivate(files.serverData());
    var member = files.serverData().resolve("member");
    if (files.hasMember() && !device(member).equals(device(files.serverData()))) {
      throw new UserError(member + " is on another file system than " + files.serverData() + ", so it cannot be moved"
          + " aside: stop the server, mount that disk at " + files.serverData() + " instead, and try again");
    }
    staging.clear();
    requireSpace(bytes);
    Installer.createPrivate(staging.directory());
    build(step);
    requireSpace(0);
  }

  private void build(Step step) throws IOException {
    try {
      step.run();
    } catch (IOException | DirectoryException | StoreFailure failed) {
      requireSpace(0);
      throw new UserError("cannot create the restored store, so nothing was changed: " + Causes.of(failed), failed);
    }
  }

  private void requireSpace(long bytes) throws IOException {
    if (host.disk(files.serverData()).available() < bytes + RESERVE_BYTES) {
      throw new UserError("the disk of " + files.serverData() + " is too full: free enough space for a second copy of"
          + " the store and " + (RESERVE_BYTES >> 20) + " MiB more");
    }
  }

  private static Object device(Path path) throws IOException {
    return Files.getAttribute(path, "unix:dev");
  }

  @Override
  public void close() throws IOException {
    if (staging.unfinishedSource().isEmpty()) {
      staging.clear();
      if (!hadDirectory && OwnedFiles.entries(files.serverData()).isEmpty()) {
        Files.deleteIfExists(files.serverData());
      }
    }
  }
}
