package dev.keelson.orchestrator.volume.data;

import java.util.Map;

/**
 * The location of the restic repositories, one for each volume.
 *
 * @param base a directory on the volume's node, or {@code s3://BUCKET/PATH}
 * @param environment the S3 credentials, as restic's variables
 */
public record Repository(String base, String endpoint, String region, Map<String, String> environment, String caPem) {
  public static final Repository NONE = new Repository("", "", "", Map.of(), "");

  @Override
  public String toString() {
    return base;
  }
}
