package dev.keelson.api.etcd.member;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.keelson.base.Causes;
import dev.keelson.raft.PeerTls;
import dev.keelson.raft.wire.PeerHttpClient;
import dev.keelson.store.model.DataFormat;
import dev.keelson.store.model.Member;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The members of the cluster that this member joins, read from {@code /members} on another member's peer port. */
public record RunningCluster(long clusterId, List<Member> members) {
  /** Names the data format in use, unless that is the first. */
  public static final String FORMAT_HEADER = "X-Keelson-Data-Format";

  private static final Logger LOG = LoggerFactory.getLogger(RunningCluster.class);

  /** The timeout per member, for connection, TLS handshake and response together. */
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);

  private static final int HEXADECIMAL = 16;
  private static final Pattern CLUSTER_ID = Pattern.compile("(?im)^X-Etcd-Cluster-Id: *(\\p{XDigit}+)");
  private static final Pattern FORMAT = Pattern.compile("(?im)^" + FORMAT_HEADER + ": *(\\d{1,9})");

  public RunningCluster {
    members = List.copyOf(members);
  }

  /** Queries the URLs in order until one responds. Blocks. */
  public static RunningCluster fetch(List<String> peerUrls, Optional<PeerTls> tls) throws DirectoryException {
    List<String> failures = new ArrayList<>();
    var remedy = "; start the other members of --initial-cluster first";
    for (String url : peerUrls) {
      try {
        return get(url, tls);
      } catch (IOException | RuntimeException refused) {
        var cause = Causes.describeConnectionError(refused);
        LOG.warn("could not get cluster response from {}: {}", url, cause);
        failures.add(url + ": " + cause);
        if (Causes.describeCertificateError(refused).isPresent()) {
          remedy = ""; // that member is running; the certificate error names the remedy
        }
      }
    }
    throw new DirectoryException("cannot fetch cluster info from peer urls: could not retrieve cluster information from"
        + " the given URLs (" + String.join("; ", failures) + ")" + remedy);
  }

  private static RunningCluster get(String peerUrl, Optional<PeerTls> tls) throws IOException, DirectoryException {
    String[] headAndBody = PeerHttpClient.get(peerUrl, "/members", tls, REQUEST_TIMEOUT).split("\r\n\r\n", 2);
    Matcher clusterId = CLUSTER_ID.matcher(headAndBody[0]);
    if (headAndBody.length < 2 || !clusterId.find()
        || !(new ObjectMapper().readTree(headAndBody[1]) instanceof ArrayNode list)) {
      throw new IOException("it is not a cluster member, or only one side uses TLS");
    }
    Matcher format = FORMAT.matcher(headAndBody[0]);
    if (format.find() && !DataFormat.isReadable(Integer.parseInt(format.group(1)))) {
      throw new DirectoryException("the cluster uses data format " + format.group(1) + ", but this program reads"
          + " formats up to " + DataFormat.NEWEST + "; install the release that its members run");
    }
    return new RunningCluster(Long.parseUnsignedLong(clusterId.group(1), HEXADECIMAL),
        StreamSupport.stream(list.spliterator(), false).map(RunningCluster::member).toList());
  }

  private static Member member(JsonNode json) {
    return new Member(json.path("id").bigIntegerValue().longValue(), json.path("name").asText(),
        texts(json.path("peerURLs")), texts(json.path("clientURLs")), json.path("isLearner").asBoolean());
  }

  private static List<String> texts(JsonNode array) {
    return StreamSupport.stream(array.spliterator(), false).map(JsonNode::asText).toList();
  }
}
