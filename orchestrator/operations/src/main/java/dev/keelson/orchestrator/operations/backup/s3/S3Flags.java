package dev.keelson.orchestrator.operations.backup.s3;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.orchestrator.volume.data.Repository;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The connection flags for S3-compatible storage. The environment is ignored, and the endpoint has no default. */
public final class S3Flags {
  private static final String DEFAULT_REGION = "us-east-1";
  private static final int PORT_MAX = 65_535;

  @Option(names = "--backup-s3-endpoint", paramLabel = "URL",
      description = "URL of the S3-compatible server, such as https://s3.example.com (required for s3:// URLs).")
  private @Nullable String endpoint;

  @Option(names = "--backup-s3-credentials-file", paramLabel = "FILE",
      description = "File with aws_access_key_id and aws_secret_access_key, in the format of AWS's credentials file"
          + " (required for s3:// URLs).")
  private @Nullable Path credentials;

  @Option(names = "--backup-s3-region", paramLabel = "NAME",
      description = "Region of the bucket (default: " + DEFAULT_REGION + ").")
  private @Nullable String region;

  @Option(names = "--backup-s3-ca-file", paramLabel = "FILE",
      description = "CA certificates for the S3 server (default: those of this machine).")
  private @Nullable Path authorities;

  public boolean isGiven() {
    return Stream.of(endpoint, credentials, region, authorities).anyMatch(Objects::nonNull);
  }

  /** Returns these flags, with the missing ones taken from {@code defaults}. */
  public S3Flags or(S3Flags defaults) {
    var merged = new S3Flags();
    merged.endpoint = endpoint == null ? defaults.endpoint : endpoint;
    merged.credentials = credentials == null ? defaults.credentials : credentials;
    merged.region = region == null ? defaults.region : region;
    merged.authorities = authorities == null ? defaults.authorities : authorities;
    return merged;
  }

  /** Throws a {@link UserError} if a flag is missing or malformed. Reads no file. */
  public void check() {
    var _ = endpoint();
    var _ = credentialsFile();
    if (region != null && !region.matches("[\\w-]+")) {
      throw new UserError("--backup-s3-region is not the name of a region: give one such as eu-west-1");
    }
  }

  /**
   * Reads the files, and connects to nothing yet.
   *
   * @param scratch a directory for downloads
   */
  public S3Target target(S3Url folder, Path scratch) throws IOException {
    check();
    var transport = new S3Transport(authorities == null ? List.of() : Certificates.read(authorities));
    return new S3Target(new S3Requests(endpoint(), Objects.requireNonNullElse(region, DEFAULT_REGION),
        S3Credentials.read(credentialsFile()), transport), folder, scratch);
  }

  /**
   * Returns the settings with which an agent reaches the restic repositories in a directory or bucket. Tests the bucket
   * first, because restic would retry an unreachable one for minutes.
   */
  public Repository repository(String base) throws IOException {
    if (!S3Url.isS3Url(base)) {
      return new Repository(base, "", "", Map.of(), "");
    }
    var _ = target(S3Url.parse(base), Path.of("")).list();
    var environment = S3Credentials.environment(S3Credentials.read(credentialsFile()));
    return new Repository(base, endpoint().toString(), Objects.requireNonNullElse(region, DEFAULT_REGION), environment,
        authorities == null ? "" : Certificates.pem(Certificates.read(authorities)));
  }

  private Path credentialsFile() {
    if (credentials == null) {
      throw new UserError("an s3:// URL needs credentials: name their file with --backup-s3-credentials-file");
    }
    return credentials;
  }

  private URI endpoint() {
    if (endpoint == null) {
      throw new UserError("an s3:// URL needs its server: give --backup-s3-endpoint, such as https://s3.example.com");
    }
    try {
      var url = new URI(endpoint.replaceFirst("/$", ""));
      if (endpoint.matches("https?://[^@/?#]+/?") && url.getHost() != null && url.getPort() <= PORT_MAX) {
        return url;
      }
    } catch (URISyntaxException malformed) {
      // Reported below, without the value, which may contain credentials.
    }
    throw new UserError("--backup-s3-endpoint is malformed: write it as https://HOST or https://HOST:PORT, without"
        + " bucket and credentials");
  }
}
