package dev.keelson.orchestrator.program;

import dev.keelson.api.etcd.RunningMember;
import dev.keelson.base.Causes;
import java.nio.file.Path;

/**
 * Why a server exits by itself.
 *
 * @param removed whether the cluster has removed its member, which is not a failure
 */
record ExitReason(String sentence, boolean removed) {
  /** Describes a start that failed because a file or port cannot be used. */
  static ExitReason ofFailedStart(Exception refused) {
    var sentence = Causes.of(refused);
    return new ExitReason(sentence.contains("does not have that address")
        ? sentence + "; if this machine's address has changed, run \"keelson rejoin\"; if its disk is a clone of"
            + " another server's, run \"keelson reset\"" : sentence, false);
  }

  /** Describes a failure or removal that the member has reported. */
  static ExitReason of(String what, Throwable cause, Path dataDirectory) {
    return RunningMember.isRemoval(cause)
        ? new ExitReason("this server has been permanently removed from the cluster: if the cluster was restored, run"
            + " \"keelson rejoin TOKEN@URL\"; otherwise run \"keelson reset\", or delete " + dataDirectory
            + ", before it joins again", true)
        : new ExitReason(what + ": " + cause.getMessage(), false);
  }
}
