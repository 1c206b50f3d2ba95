package dev.keelson.bench.peer;

import dev.keelson.bench.measure.Target;
import java.nio.file.Path;

/** Running servers of the Kubernetes API, which know the users below by their tokens. */
public interface ApiServers {
  /** The token of a user who may read namespace default, through a role. */
  String READER = "reader-token";

  /** The token of a member of system:masters. */
  String ADMIN = "admin-token";

  /** The tokens of the node "bench", the scheduler, and a user who starts without permissions. */
  String NODE = "node-token";
  String SCHEDULER = "scheduler-token";
  String FLOODER = "flooder-token";

  String CONTROLLERS = "controllers-token";

  /** The content of {@code --token-auth-file}. */
  String USERS = """
      admin-token,admin,1,"system:masters"
      reader-token,reader,2
      node-token,system:node:bench,3,"system:nodes"
      scheduler-token,system:kube-scheduler,4
      flooder-token,flooder,5
      controllers-token,system:kube-controller-manager,6
      """;

  Target target();

  /** Returns the file with the servers' CA certificates. */
  Path caFile();
}
