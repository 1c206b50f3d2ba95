package dev.keelson.localcluster.command;

import dev.keelson.base.UserError;
import dev.keelson.localcluster.Directories;
import dev.keelson.localcluster.DirectoryOption;
import dev.keelson.localcluster.machine.Executor;
import dev.keelson.localcluster.machine.HostInspector;
import dev.keelson.localcluster.machine.StateLock;
import dev.keelson.localcluster.plan.Caller;
import dev.keelson.localcluster.plan.Scripts;
import java.nio.file.Path;
import java.util.regex.Pattern;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The cluster that {@code up} or {@code down} changes. */
final class Target {
  /** Directories that nodes mount over, or that belong to an installed server and agent. */
  private static final Pattern RESERVED = Pattern.compile(
      "/|/run|/dev/shm|/var/(lib|log)|(/etc|/var/lib/(keelson|keelson-agent|cni))(/.*)?");

  @Mixin
  private final DirectoryOption option = new DirectoryOption();

  /** Set by ./dev. Messages then name its commands and variables, and the directory is taken as it is spelled. */
  @Option(names = "--checkout", hidden = true)
  private boolean isCheckout;

  Path directory() {
    var directory = option.given().filter(_ -> isCheckout).orElseGet(() -> Directories.forWriting(option.given()));
    if (directory.toString().matches("(?s).*[,:\\\\\\p{Cntrl}].*")) {
      throw new UserError("the path of the cluster's directory contains a comma, colon, backslash or control character,"
          + " which mounts do not accept: choose another with --dir");
    }
    if (RESERVED.matcher(directory.toString()).matches()) {
      throw new UserError("nodes cannot keep their files in " + directory + ": choose another directory with --dir");
    }
    return directory;
  }

  boolean isDefault() {
    return option.given().isEmpty() && System.getenv("KEELSON_RUN") == null;
  }

  Caller caller() {
    return new Caller(isCheckout, isDefault() ? "" : " --dir=" + Scripts.quote(directory()));
  }

  StateLock lock(Executor executor) {
    if (HostInspector.isInNode()) {
      throw new UserError("this shell is in a node of a local cluster: leave it, and run the command on the machine");
    }
    return StateLock.acquire(directory(), () -> executor.print("waiting for another up or down of this cluster ..."));
  }
}
