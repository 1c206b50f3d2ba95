package dev.keelson.orchestrator.operations.backup.s3;

import dev.keelson.base.UserError;
import java.util.regex.Pattern;

/**
 * A URL of the form {@code s3://BUCKET/KEY}.
 *
 * @param key the key of an object or a folder; empty for the whole bucket
 */
public record S3Url(String bucket, String key) {
  private static final String SCHEME = "s3://";
  private static final Pattern FORM = Pattern.compile("s3://(\\w[\\w.-]*)(?:/|/((?:[^/\\p{Cntrl}]+/?)++))?");

  /** Whether the location is meant as such a URL, and not as a path. */
  public static boolean isS3Url(String location) {
    return location.startsWith(SCHEME);
  }

  /** The error does not repeat the text, because credentials may have been put into it. */
  public static S3Url parse(String text) {
    var parts = FORM.matcher(text);
    if (!parts.matches()) {
      throw new UserError("the S3 URL is malformed: write it as s3://BUCKET/PATH, and give the server with"
          + " --backup-s3-endpoint");
    }
    return new S3Url(parts.group(1), parts.group(2) == null ? "" : parts.group(2));
  }

  /** The part after the last slash; empty if the URL ends with one, or with the bucket. */
  public String name() {
    return key.substring(key.lastIndexOf('/') + 1);
  }

  /** The folder that has the object. */
  public S3Url parent() {
    return new S3Url(bucket, key.substring(0, key.lastIndexOf('/') + 1));
  }

  S3Url resolve(String name) {
    return new S3Url(bucket, key + (name().isEmpty() ? "" : "/") + name);
  }

  @Override
  public String toString() {
    return SCHEME + bucket + "/" + key;
  }
}
