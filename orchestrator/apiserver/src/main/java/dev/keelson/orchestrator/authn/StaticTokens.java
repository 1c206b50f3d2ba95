package dev.keelson.orchestrator.authn;

import dev.keelson.base.TextFile;
import dev.keelson.base.Typography;
import dev.keelson.orchestrator.user.BadCredentials;
import dev.keelson.orchestrator.user.User;
import dev.keelson.orchestrator.user.VerifiedCache;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Authenticates the tokens of {@code --token-auth-file}, which is read once: {@code token,user,uid,"groups"}. */
public final class StaticTokens implements TokenAuthenticator {
  private static final Logger LOG = LoggerFactory.getLogger(StaticTokens.class);

  private final Map<ByteBuffer, User> users;
  private final List<String> apiAudiences;

  private StaticTokens(Map<ByteBuffer, User> users, List<String> apiAudiences) {
    this.users = Map.copyOf(users);
    this.apiAudiences = apiAudiences;
  }

  /** Reads a token file. An error names the file and the line. */
  public static StaticTokens read(Path file, List<String> apiAudiences) throws IOException {
    return parse(TextFile.read(file), apiAudiences, LOG::warn);
  }

  /** Parses the file as Kubernetes does, and warns about lines that are probably mistakes. */
  static StaticTokens parse(TextFile file, List<String> apiAudiences, Consumer<String> warnings) throws IOException {
    var users = new HashMap<ByteBuffer, User>();
    for (var row : Csv.parse(file)) {
      var columns = row.fields();
      if (columns.size() < 3) {
        boolean otherSeparator = columns.getFirst().contains(";") || columns.getFirst().contains("\t");
        throw file.error(row.line(), "must have at least 3 columns (token, user name, user uid), found "
            + columns.size() + (otherSeparator ? "; separate them with commas, not semicolons or tabs" : ""));
      }
      Consumer<String> warn = text -> warnings.accept(file.location(row.line()) + ": " + text);
      warningFor(columns).ifPresent(warn);
      var user = new User(columns.get(1), columns.get(2), groups(columns), Map.of());
      // An empty token would match all requests without a token.
      if (!columns.getFirst().isEmpty() && users.put(key(columns.getFirst()), user) != null) {
        warn.accept("an earlier line has the same token; this line replaces it");
      }
    }
    if (users.isEmpty()) {
      warnings.accept(file.name() + ": the file contains no tokens");
    }
    return new StaticTokens(users, apiAudiences);
  }

  private static Optional<String> warningFor(List<String> columns) {
    var token = columns.getFirst();
    if (token.isEmpty()) {
      return Optional.of("the token is empty; the line is ignored");
    }
    if (token.chars().anyMatch(each -> each <= ' ' || each > '~')) {
      return Optional.of("the token has a space or a character other than printable ASCII, which clients cannot send");
    }
    if (token.startsWith("#")) {
      return Optional.of("this is a valid token that starts with #; a comment needs a space after the #");
    }
    if (token.equalsIgnoreCase("token")) {
      return Optional.of("this looks like a header, but makes its first word a valid token; remove the line");
    }
    if (columns.stream().skip(4).anyMatch(column -> !column.isEmpty())) {
      return Optional.of("columns after the fourth are ignored; write several groups as \"group1,group2\"");
    }
    return Typography.problem(String.join(",", columns)).map(problem -> "the line has " + problem);
  }

  private static List<String> groups(List<String> columns) {
    return columns.size() < 4 ? List.of()
        : Stream.of(columns.get(3).split(",", -1)).map(Typography::strip).filter(group -> !group.isEmpty()).toList();
  }

  private static ByteBuffer key(String token) {
    return VerifiedCache.key(token.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public Optional<TokenUser> authenticate(String token, List<String> audiences) {
    var found = Optional.ofNullable(users.get(key(token)))
        .map(user -> new TokenUser(user, Audiences.common(audiences, apiAudiences)));
    if (found.isPresent() && found.get().audiences().isEmpty()) {
      throw new BadCredentials("invalid bearer token"); // as Kubernetes says of a token that names no audiences
    }
    return found;
  }
}
