package dev.keelson.commands.history;

import static java.net.URLEncoder.encode;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.keelson.base.GoQuote;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.ApiClient;
import java.io.PrintWriter;
import java.util.Optional;

/** Prints the changes in a namespace. */
record NamespaceReport(ApiClient client, String namespace, PrintWriter out, PrintWriter err) {
  /** The server's limit for one response. */
  private static final int CHANGES_MAX = 5_000;

  /** @param since a parameter of {@link HistoryClient#sinceParameter}, or empty */
  void printTable(String since, Optional<String> user, int limit) {
    var response = HistoryClient.read(client, "changes",
        "?namespace=" + encode(namespace, UTF_8) + since + "&limit=" + (user.isPresent() ? CHANGES_MAX : limit));
    if (response.path("forbidden").asBoolean()) {
      throw new UserError("you may not list any objects in the namespace " + GoQuote.quote(namespace)
          + "; choose another with --namespace");
    }
    var changes = response.path("changes").valueStream()
        .filter(change -> user.map(change.path("user").asText()::equals).orElse(true)).toList();
    if (changes.isEmpty()) {
      err.println("No changes found in the namespace " + GoQuote.quote(namespace) + ".");
    } else {
      HistoryText.tableWithObjects(changes.stream().limit(limit).toList().reversed()).forEach(out::println);
    }
    if (response.path("more").asBoolean() || changes.size() > limit) {
      err.println("Older changes are left out; --limit reaches the newest " + CHANGES_MAX + " of the namespace.");
    }
  }
}
