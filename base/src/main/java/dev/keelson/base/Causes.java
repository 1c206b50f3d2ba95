package dev.keelson.base;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.PortUnreachableException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Describes a failure of a file, a port or a connection as one sentence with a remedy. Java's own message is often a
 * bare path, the name of a class, or missing.
 */
public final class Causes {
  private static final int DEPTH_MAX = 20;
  /** Matches the error of any listener that cannot open its TCP port. Group 1 is the port. */
  private static final Pattern LISTEN = Pattern.compile("listen (?:tcp|on|for peers on) \\S*:(\\d{1,5}): (.*)$");
  /** Matches a wrapper's text for a cause without a message, as in Netty's {@code null: /10.0.0.1:2380}. */
  private static final Pattern MISSING =
      Pattern.compile("(?<=^|: )(null|(\\w+\\.)+[\\w$]+(Exception|Error))(: \\S*/\\S+)?$");

  private Causes() {}

  /** The message of the failure, completed where it lacks the cause or the remedy. */
  public static String of(Throwable failure) {
    var message = fillMissingCause(Objects.requireNonNullElse(failure.getMessage(), ""), failure);
    var file = find(failure, FileSystemException.class);
    if (file.isPresent() && repeats(message, file.get())) {
      return "cannot use " + file.get().getFile() + ": " + describeFileError(file.get());
    }
    var listen = LISTEN.matcher(message);
    if (listen.find()) {
      return describePortError(message, Integer.parseInt(listen.group(1)), listen.group(2).toLowerCase(Locale.ROOT));
    }
    if (message.endsWith(": no such file or directory")) {
      return message + "; correct the path";
    }
    if (message.endsWith(": is a directory")) {
      return message + "; name a file instead";
    }
    if (message.endsWith(": permission denied")) {
      return message + "; run the command as root (sudo), or correct the permissions";
    }
    return message.isEmpty() ? describeConnectionError(failure) : message;
  }

  /** Replaces the "null" or the class name that a wrapper has printed for a cause without a message. */
  private static String fillMissingCause(String text, Throwable failure) {
    return chain(failure).anyMatch(cause -> cause.getMessage() == null)
        ? MISSING.matcher(text).replaceFirst(Matcher.quoteReplacement(describeType(failure))) : text;
  }

  /** The innermost cause with a known type is the most specific. */
  private static String describeType(Throwable failure) {
    var causes = chain(failure).toList().reversed();
    var otherwise = has(failure, IOException.class) ? "the connection was closed"
        : causes.getFirst().getClass().getSimpleName();
    return causes.stream().map(cause -> switch (cause) {
      case NoRouteToHostException _ -> "no route to host";
      case UnresolvedAddressException _, UnknownHostException _ -> "unknown host name";
      case ConnectException _, PortUnreachableException _ -> "connection refused";
      case SocketTimeoutException _, TimeoutException _ -> "timed out";
      case InterruptedException _, InterruptedIOException _, ClosedByInterruptException _ -> "interrupted";
      case CancellationException _ -> "cancelled";
      default -> "";
    }).filter(text -> !text.isEmpty()).findFirst().orElse(otherwise);
  }

  private static boolean repeats(String message, Throwable cause) {
    return message.equals(cause.getMessage()) || message.equals(cause.toString());
  }

  /** Returns the cause and the remedy, without the path. */
  public static String describeFileError(FileSystemException failure) {
    var reason = Objects.requireNonNullElse(failure.getReason(), "input/output error").toLowerCase(Locale.ROOT);
    return switch (failure) {
      case AccessDeniedException _ ->
          "permission denied; run the command as root (sudo), or choose a directory that this user can write";
      case NoSuchFileException _ -> "no such file or directory; correct the path";
      case FileAlreadyExistsException _, NotDirectoryException _ ->
          "it is not a directory; move the file away, or choose another directory";
      case DirectoryNotEmptyException _ -> "the directory is not empty; move it away, or choose another path";
      default -> reason + switch (reason) {
        case "not a directory" -> "; move the file that is in its path away, or choose another directory";
        case "no space left on device", "disk quota exceeded" -> "; free some space";
        case "operation not permitted" -> "; run the command as root (sudo), or correct the owner";
        default -> "; choose another path, or repair its file system";
      };
    };
  }

  private static String describePortError(String message, int port, String reason) {
    var text = message.replaceFirst("bind\\(\\.\\.\\) failed[^:]*: ", "");
    if (reason.endsWith("already in use")) {
      return text + PortOwner.of(port).map(owner -> " by " + owner + "; stop that process")
          .orElse("; stop the process that listens on port " + port) + ", or choose another port";
    }
    if (reason.endsWith("cannot assign requested address")) {
      return text + "; this machine does not have that address, so choose one that \"ip address\" lists";
    }
    return reason.endsWith("permission denied")
        ? text + "; run the command as root (sudo), or choose a port above 1023" : text;
  }

  /** Why a connection to a server failed, without its address; with a remedy if retrying cannot help. */
  public static String describeConnectionError(Throwable failure) {
    var untrusted = describeCertificateError(failure);
    if (untrusted.isPresent()) {
      return untrusted.get();
    }
    if (has(failure, UnresolvedAddressException.class) || has(failure, UnknownHostException.class)) {
      return "unknown host name";
    }
    var first = chain(failure).map(Throwable::getMessage).filter(text -> text != null && !text.isBlank()).findFirst();
    return first.map(text -> fillMissingCause(text, failure).replaceFirst("^(\\w+\\.)+[\\w$]+(Exception|Error): ", "")
            .replaceFirst("^\\w+\\(\\.\\.\\) failed[^:]*: ", ""))
        .orElseGet(() -> describeType(failure));
  }

  /** Explains why this machine rejected the peer's certificate; empty for any other failure. */
  public static Optional<String> describeCertificateError(Throwable failure) {
    var notYetValid = find(failure, CertificateNotYetValidException.class);
    if (notYetValid.isPresent()) {
      return Optional.of("its certificate is not valid yet (" + notYetValid.get().getMessage()
          + "); set the clocks of both machines, for example with \"timedatectl set-ntp true\"");
    }
    var expired = find(failure, CertificateExpiredException.class);
    if (expired.isPresent()) {
      return Optional.of("its certificate has expired (" + expired.get().getMessage()
          + "); check the clock of this machine, or renew the certificate");
    }
    return has(failure, CertPathValidatorException.class) || has(failure, CertPathBuilderException.class)
        ? Optional.of("its certificate is signed by another certificate authority; copy the keys or the kubeconfig"
            + " of that cluster")
        : Optional.empty();
  }

  /** Whether the failure or one of its causes has this type. */
  public static boolean has(Throwable failure, Class<? extends Throwable> type) {
    return find(failure, type).isPresent();
  }

  /** Returns the failure itself, or the first of its causes, that has this type. */
  public static <T extends Throwable> Optional<T> find(Throwable failure, Class<T> type) {
    return chain(failure).filter(type::isInstance).map(type::cast).findFirst();
  }

  private static Stream<Throwable> chain(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(DEPTH_MAX);
  }
}
