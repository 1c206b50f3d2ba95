package dev.keelson.orchestrator.client;

import dev.keelson.orchestrator.status.Cause;
import dev.keelson.orchestrator.status.Details;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.meta.v1.Status;
import dev.keelson.orchestrator.types.meta.v1.StatusDetails;
import java.util.Arrays;

/** Converts a Status from a response back to a refusal. */
final class StatusReader {
  private StatusReader() {}

  /** Uses the HTTP status {@code code} if the body is not a Status. */
  static Refusal read(int code, Status body) {
    int status = body.code() == 0 ? code : body.code();
    var message = body.hasMessage() ? body.message() : "the server responded with status " + code;
    return new Refusal(reason(status, body.reason()), message, details(body.details()));
  }

  private static Reason reason(int code, String text) {
    return Arrays.stream(Reason.values()).filter(reason -> !text.isEmpty() && reason.text().equals(text)).findFirst()
        .or(() -> Arrays.stream(Reason.values()).filter(reason -> reason.code() == code).findFirst())
        .orElse(Reason.UNKNOWN);
  }

  private static Details details(StatusDetails details) {
    var causes = details.causes().stream().map(each -> new Cause(each.reason(), each.message(), each.field())).toList();
    return new Details(
        details.name(), details.group(), details.kind(), details.uid(), causes, details.retryAfterSeconds());
  }
}
