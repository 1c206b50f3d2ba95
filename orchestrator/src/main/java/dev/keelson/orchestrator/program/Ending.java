package dev.keelson.orchestrator.program;

import dev.keelson.api.etcd.RunningMember;
import java.nio.file.Path;

/**
 * Why a server exits by itself.
 *
 * @param removed whether the cluster has removed its member, which is not a failure
 */
record Ending(String sentence, boolean removed) {
  /** Of what a member reports. */
  static Ending of(String what, Throwable cause, Path dataDirectory) {
    return RunningMember.isRemoval(cause)
        ? new Ending("this server has been permanently removed from the cluster: if the cluster was restored, run"
            + " \"keelson rejoin TOKEN@URL\"; otherwise run \"keelson reset\", or delete " + dataDirectory
            + ", before it joins again", true)
        : new Ending(what + ": " + cause.getMessage(), false);
  }
}
