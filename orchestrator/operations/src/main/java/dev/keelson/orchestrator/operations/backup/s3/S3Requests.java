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
import dev.keelson.orchestrator.operations.backup.destination.BackupTarget.Entry;
import java.io.IOException;
import java.net.URI;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Sends signed path-style S3 requests, and turns their failures into readable errors. */
final class S3Requests {
  private static final Set<Integer> TRANSIENT = Set.of(408, 429, 500, 502, 503, 504);
  private static final int NOT_FOUND = 404;
  private static final int RANGE_NOT_SATISFIABLE = 416;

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

  /** A bucket with Object Lock refuses objects and parts without a checksum; the signature's hash does not count. */
  Request put(S3Url url, byte[] body) {
    try {
      var checksum = Base64.getEncoder().encodeToString(MessageDigest.getInstance("MD5").digest(body));
      return to(HttpMethod.PUT, url).header("Content-MD5", checksum).requestBody(body);
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("the Java runtime lacks MD5", impossible);
    }
  }

  void delete(S3Url url) throws IOException {
    var _ = send(to(HttpMethod.DELETE, url), url, NOT_FOUND);
  }

  /** Reads up to that many bytes of an object. Empty if it does not exist. */
  Optional<ObjectPart> range(S3Url url, long from, int bytes) throws IOException {
    var response = send(rangeRequest(url, from, bytes), url, NOT_FOUND, RANGE_NOT_SATISFIABLE);
    if (response.statusCode() == NOT_FOUND && code(response).equals("NoSuchBucket")) {
      throw refusal(response, url);
    }
    return response.statusCode() == NOT_FOUND ? Optional.empty() : Optional.of(part(response));
  }

  ObjectPart requireRange(S3Url url, long from, int bytes) throws IOException {
    return part(send(rangeRequest(url, from, bytes), url, RANGE_NOT_SATISFIABLE));
  }

  private Request rangeRequest(S3Url url, long from, int bytes) {
    return to(HttpMethod.GET, url).header("Range", "bytes=" + from + "-" + (from + bytes - 1));
  }

  /** The header is {@code bytes FIRST-LAST/SIZE}, or absent for a whole object. */
  private static ObjectPart part(Response response) {
    byte[] bytes = response.statusCode() == RANGE_NOT_SATISFIABLE ? new byte[0] : response.content();
    var range = response.firstHeader("content-range").orElse("");
    var size = range.substring(range.indexOf('/') + 1);
    return new ObjectPart(bytes,
        range.isEmpty() ? bytes.length : size.matches("\\d{1,18}") ? Long.parseLong(size) : Long.MAX_VALUE);
  }

  /** Lists the objects of a folder by the last part of their names; if {@code deep}, also those of its subfolders. */
  List<Entry> list(S3Url folder, boolean deep) throws IOException {
    var entries = new ArrayList<Entry>();
    var next = "";
    do {
      var request = to(HttpMethod.GET, new S3Url(folder.bucket(), "")).query("list-type", "2")
          .query("prefix", folder.key());
      request = deep ? request : request.query("delimiter", "/");
      var page = document(
          next.isEmpty() ? request : request.query("continuation-token", next), folder, "ListBucketResult");
      for (var object : page.childrenWithName("Contents")) {
        var size = text(object, "Size");
        entries.add(new Entry(new S3Url(folder.bucket(), text(object, "Key")).name(),
            size.matches("\\d{1,18}") ? Long.parseLong(size) : 0));
      }
      next = text(page, "IsTruncated").equals("true") ? text(page, "NextContinuationToken") : "";
    } while (!next.isEmpty());
    return entries.stream().filter(entry -> !entry.name().isEmpty()).sorted(Comparator.comparing(Entry::name)).toList();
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
