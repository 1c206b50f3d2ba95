package dev.keelson.orchestrator.operations.backup.s3;

import com.github.davidmoten.aws.lw.client.Client;
import com.github.davidmoten.aws.lw.client.Credentials;
import com.github.davidmoten.aws.lw.client.HttpMethod;
import com.github.davidmoten.aws.lw.client.MaxAttemptsExceededException;
import com.github.davidmoten.aws.lw.client.Request;
import com.github.davidmoten.aws.lw.client.Response;
import com.github.davidmoten.aws.lw.client.xml.XmlElement;
import com.github.davidmoten.aws.lw.client.xml.XmlParseException;
import dev.keelson.base.Causes;
import dev.keelson.base.UserError;
import java.io.IOException;
import java.net.URI;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Sends signed path-style S3 requests, and turns their failures into readable errors. */
final class S3Requests {
  private static final Set<Integer> TRANSIENT = Set.of(408, 429, 500, 502, 503, 504);

  private final URI endpoint;
  private final Client client;

  S3Requests(URI endpoint, String region, Credentials credentials, S3Transport transport) {
    this.endpoint = endpoint;
    this.client = Client.s3().region(region).credentials(credentials).baseUrlFactory((_, _) -> endpoint.toString())
        .httpClient(transport).retryStatusCodes(TRANSIENT).build();
  }

  URI endpoint() {
    return endpoint;
  }

  Request to(HttpMethod method, S3Url url) {
    return client.path((url.bucket() + "/" + url.key()).split("/")).method(method);
  }

  /** Throws unless the status is a success or one of {@code tolerated}; {@code url} is for messages. */
  Response send(Request request, S3Url url, Integer... tolerated) throws IOException {
    Response response;
    try {
      response = request.response();
    } catch (MaxAttemptsExceededException failed) {
      var cause = Objects.requireNonNullElse(failed.getCause(), failed);
      throw new IOException("cannot reach " + endpoint + " for " + url + ": " + Causes.describeCertificateError(cause)
          .map(text -> text.replaceFirst("; copy the keys.*", "; name its CA with --backup-s3-ca-file"))
          .orElse(Causes.describeConnectionError(cause) + "; check that server and --backup-s3-endpoint"), failed);
    }
    if (!response.isOk() && !Set.of(tolerated).contains(response.statusCode())) {
      if (code(response).equals("InvalidObjectState")) { // Like a damaged file, it must not stop work on the others.
        throw new UserError(url + " is in an archive storage class: restore the object with your provider's tools");
      }
      throw refusal(response, url);
    }
    return response;
  }

  /** Returns the XML body of a successful response. S3 reports some failures with the status 200. */
  XmlElement document(Request request, S3Url url, String root) throws IOException {
    var response = send(request, url);
    return xml(response).filter(document -> document.name().equals(root)).orElseThrow(() -> refusal(response, url));
  }

  /** Empty if the element has no such child. */
  static String text(XmlElement element, String child) {
    return element.childrenWithName(child).stream().map(XmlElement::content).findFirst().orElse("");
  }

  private static Optional<XmlElement> xml(Response response) {
    try {
      return Optional.of(XmlElement.parse(response.contentUtf8()));
    } catch (XmlParseException _) {
      return Optional.empty();
    }
  }

  private static String code(Response response) {
    return xml(response).map(error -> text(error, "Code")).filter(text -> text.matches("\\w{1,64}"))
        .orElse("status " + response.statusCode());
  }

  /** Quotes only the error's code: its message may repeat the request's credentials. */
  private IOException refusal(Response response, S3Url url) {
    var code = code(response);
    return new IOException(endpoint + " refused the request for " + url + " (" + code + "): " + switch (code) {
      case "NoSuchBucket" -> "create the bucket, or correct its name";
      case "NoSuchKey" -> "correct the URL; \"keelson backup list " + url.parent() + "\" shows the backups there";
      case "InvalidAccessKeyId", "SignatureDoesNotMatch", "ExpiredToken", "InvalidToken" ->
          "correct the keys in --backup-s3-credentials-file";
      case "AccessDenied", "status 403" -> "allow these credentials to list, read, write and delete objects there";
      case "RequestTimeTooSkewed" -> "set this machine's clock";
      case "PermanentRedirect", "TemporaryRedirect", "AuthorizationHeaderMalformed" ->
          "give the bucket's own --backup-s3-endpoint and --backup-s3-region";
      default -> "check that --backup-s3-endpoint is an S3 server, and that it works and has free space";
    });
  }
}
