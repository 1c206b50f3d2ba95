package dev.keelson.orchestrator.volume.data;

import java.util.Map;

/**
 * The location of the restic repositories, one for each volume.
 *
 * @param base a directory on the volume's node, or {@code s3://BUCKET/PATH}
 * @param environment the S3 credentials, as restic's variables
 * @param ticket if not empty, the node has no credentials, and uses this password at {@link #GATEWAY_PATH}
 */
public record Repository(
    String base, String endpoint, String region, Map<String, String> environment, String caPem, String ticket) {
  public static final Repository NONE = new Repository("", "", "", Map.of(), "");

  /** Where servers offer each repository in S3, by restic's REST protocol. The volume's name follows. */
  public static final String GATEWAY_PATH = "/keelson/v1/repositories/";

  public Repository(String base, String endpoint, String region, Map<String, String> environment, String caPem) {
    this(base, endpoint, region, environment, caPem, "");
  }

  /** Whether a node can delete nothing in it. */
  public boolean isAppendOnly() {
    return !ticket.isEmpty();
  }

  @Override
  public String toString() {
    return base;
  }
}
