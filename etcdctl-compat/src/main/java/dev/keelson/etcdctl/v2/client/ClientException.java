package dev.keelson.etcdctl.v2.client;

import dev.keelson.etcdctl.v2.http.HttpException;
import java.util.List;

/** A request failed; messages are those of etcd's Go client. */
public abstract sealed class ClientException extends Exception {
  private ClientException(String text) {
    super(text, null, false, false);
  }

  public String text() {
    return String.valueOf(getMessage());
  }

  /** Whether this is a connection failure, which aborts a command at once. */
  public boolean isConnectionFailure() {
    return false;
  }

  /** Returns the text to print below the message. */
  public String detail() {
    return "";
  }

  /** An error response from etcd, with its error code. */
  public static final class Refused extends ClientException {
    Refused(String code, String message, String cause, String index) {
      super(code + ": " + message + " (" + cause + ") [" + index + "]");
    }
  }

  /** An invalid or unsuccessful response, or an invalid endpoint. */
  public static final class Invalid extends ClientException {
    Invalid(String text) {
      super(text);
    }
  }

  /** The endpoint did not respond. */
  public static final class Unreachable extends ClientException {
    private final HttpException.Kind kind;
    private final boolean unsent;

    Unreachable(HttpException failure) {
      super(failure.text());
      this.kind = failure.kind();
      this.unsent = failure.isUnsent();
    }

    boolean isUnsent() {
      return unsent;
    }

    HttpException.Kind kind() {
      return kind;
    }

    @Override
    public boolean isConnectionFailure() {
      return kind == HttpException.Kind.CONNECTION;
    }
  }

  /** The request failed on every endpoint that was tried. */
  public static final class Unavailable extends ClientException {
    private final transient List<ClientException> causes;

    Unavailable(List<ClientException> causes) {
      super("client: etcd cluster is unavailable or misconfigured" + numbered(causes, "; "));
      this.causes = List.copyOf(causes);
    }

    private static String numbered(List<ClientException> causes, String before) {
      var text = new StringBuilder();
      for (int i = 0; i < causes.size(); i++) {
        text.append(before).append("error #").append(i).append(": ").append(causes.get(i).text()).append('\n');
      }
      return text.toString();
    }

    @Override
    public boolean isConnectionFailure() {
      return causes.stream().allMatch(ClientException::isConnectionFailure);
    }

    @Override
    public String detail() {
      return "\n" + numbered(causes, "");
    }
  }

  /** The members have published no client URLs. */
  public static final class NoEndpoints extends ClientException {
    NoEndpoints() {
      super("client: no endpoints available");
    }
  }
}
