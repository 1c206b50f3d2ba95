package dev.keelson.orchestrator.operations.backup.s3;

import com.github.davidmoten.aws.lw.client.Credentials;
import dev.keelson.base.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** Reads AWS's credentials file: its only profile, or the default one. Messages never quote the file. */
final class S3Credentials {
  private static final String ID = "aws_access_key_id";
  private static final String SECRET = "aws_secret_access_key";
  private static final String SESSION = "aws_session_token";
  private static final String DEFAULT = "default";
  private static final Pattern PROFILE = Pattern.compile("\\[(.*)]");
  private static final Pattern SETTING = Pattern.compile("(?:export +)?(\\w+) *= *([\"']?)([ -~]*)\\2");

  private S3Credentials() {}

  static Credentials read(Path file) throws IOException {
    var profiles = profiles(file);
    var values = profiles.size() == 1 ? profiles.values().iterator().next() : profiles.getOrDefault(DEFAULT, Map.of());
    var id = values.getOrDefault(ID, "");
    var secret = values.getOrDefault(SECRET, "");
    if (id.isEmpty() || secret.isEmpty()) {
      throw new IOException(file + " has no credentials" + (profiles.size() > 1 ? " in the profile [default]" : "")
          + ": write the lines \"" + ID + " = ...\" and \"" + SECRET + " = ...\" into it");
    }
    return of(id, secret, values.getOrDefault(SESSION, ""));
  }

  /** Returns the credentials as restic's variables. */
  static Map<String, String> environment(Credentials keys) {
    var environment = new HashMap<>(Map.of(variable(ID), keys.accessKey(), variable(SECRET), keys.secretKey()));
    keys.sessionToken().ifPresent(token -> environment.put(variable(SESSION), token));
    return environment;
  }

  /** The inverse of {@link #environment}. */
  static Credentials of(Map<String, String> environment) {
    return of(environment.getOrDefault(variable(ID), ""), environment.getOrDefault(variable(SECRET), ""),
        environment.getOrDefault(variable(SESSION), ""));
  }

  private static Credentials of(String id, String secret, String session) {
    return session.isEmpty() ? Credentials.of(id, secret) : Credentials.of(id, secret, session);
  }

  private static String variable(String setting) {
    return setting.toUpperCase(Locale.ROOT);
  }

  private static Map<String, Map<String, String>> profiles(Path file) throws IOException {
    var text = TextFile.read(file);
    var profiles = new HashMap<String, Map<String, String>>();
    var profile = DEFAULT;
    var lines = text.lines();
    for (int i = 0; i < lines.size(); i++) {
      var line = lines.get(i).strip().replace('\t', ' ').replaceFirst(" +[#;].*", ""); // keys have no spaces
      var header = PROFILE.matcher(line);
      var setting = SETTING.matcher(line);
      if (header.matches()) {
        profile = header.group(1).strip();
      } else if (setting.matches()) {
        profiles.computeIfAbsent(profile, _ -> new HashMap<>())
            .put(setting.group(1).toLowerCase(Locale.ROOT), setting.group(3));
      } else if (!line.isEmpty() && !line.startsWith("#") && !line.startsWith(";")) {
        throw text.error(i + 1, "expected \"name = value\" in plain ASCII, such as \"" + ID + " = ...\"");
      }
    }
    return profiles;
  }
}
