package dev.keelson.commands.history;

import static java.net.URLEncoder.encode;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.GoDuration;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/** Calls the server's history endpoints, and passes on the exceptions of {@link ApiClient}. */
final class HistoryClient {
  private static final String PATH = "/keelson/v1/history/";

  private HistoryClient() {}

  /** @param query begins with a question mark */
  static ObjectNode read(ApiClient client, String route, String query) {
    try {
      return client.read(PATH + route + query);
    } catch (Refusal refusal) {
      if (refusal.text().equals(Refusals.noSuchResource().text())) {
        throw new UserError("the server " + (route.equals("undo") ? "cannot undo changes" : "keeps no history")
            + ": upgrade it to this release of Keelson");
      }
      throw refusal;
    }
  }

  /** Converts {@code --since} to a query parameter; empty if it is invalid. A period ends at the server's time. */
  static Optional<String> sinceParameter(String text) {
    try {
      return Optional.of("&since=" + encode(Instant.parse(text).toString(), UTF_8));
    } catch (DateTimeParseException _) {
      return GoDuration.tryParse(text).map(Duration::toSeconds).filter(seconds -> seconds > 0)
          .map(seconds -> "&seconds=" + seconds);
    }
  }
}
