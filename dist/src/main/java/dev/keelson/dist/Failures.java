package dev.keelson.dist;

import dev.keelson.api.etcd.config.ConfigException;
import dev.keelson.api.etcd.member.DirectoryException;
import dev.keelson.base.Causes;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.status.Refusal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/** Prints a failure that the user can correct as one sentence. Any other one is a bug, and keeps its stack trace. */
final class Failures {
  private static final int FAILED = 1;

  private Failures() {}

  static int report(Exception failure, CommandLine command, ParseResult parsed) throws Exception {
    if (failure instanceof ConfigException refused && UsageErrors.isUsageError(refused)) {
      return UsageErrors.report(refused, command);
    }
    command.getErr().println(command.getCommandSpec().qualifiedName() + ": "
        + userMessage(failure).orElseThrow(() -> failure));
    return FAILED;
  }

  static Optional<String> userMessage(Throwable failure) {
    return switch (failure) {
      case UserError _, ConfigException _, DirectoryException _ -> Optional.ofNullable(failure.getMessage());
      case IOException _ -> Optional.of(Causes.of(failure));
      case UncheckedIOException _, CompletionException _ ->
          Optional.ofNullable(failure.getCause()).flatMap(Failures::userMessage);
      case Unreachable _ -> Optional.of("cannot reach " + failure.getMessage()
          + (String.valueOf(failure.getMessage()).contains(";") ? "" : "; check that the server is running"));
      case Refusal refusal -> Optional.of(refusal.text() + remedy(refusal));
      // Checks of flags throw exactly this class. Its subclasses, such as NumberFormatException, come from bugs.
      default -> Optional.ofNullable(failure.getMessage())
          .filter(_ -> failure.getClass() == IllegalArgumentException.class);
    };
  }

  private static String remedy(Refusal refusal) {
    return switch (refusal.code()) {
      case 401, 403 -> "; use the kubeconfig of an administrator of this cluster";
      case 429, 500, 503, 504 -> "; check the servers with \"keelson status\", and try again";
      default -> "";
    };
  }
}
