package dev.keelson.agent.node.join;

import dev.keelson.base.time.Backoff;
import dev.keelson.base.worker.Wait;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pki.Identity;
import dev.keelson.orchestrator.pki.NodeCredentials;
import dev.keelson.orchestrator.pki.ServingNames;
import dev.keelson.orchestrator.types.certificates.v1.CertificateSigningRequest;
import dev.keelson.orchestrator.types.certificates.v1.CertificateSigningRequestStatus;
import dev.keelson.orchestrator.types.certificates.v1.KeyUsage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Requests a certificate from a cluster, and waits until it is approved and signed. */
final class CertificateRequester {
  private static final Logger LOG = LoggerFactory.getLogger(CertificateRequester.class);
  /** The controllers usually sign within a few hundredths of a second. */
  private static final Backoff PAUSES = new Backoff(Duration.ofMillis(10), Duration.ofMillis(200));

  /** Slower polling for a serving certificate: the agent works meanwhile, and approval may take hours. */
  private static final Backoff SERVING_PAUSES = new Backoff(Duration.ofMillis(50), Duration.ofSeconds(10));
  /** Enough for the approving and signing controllers; manual approval may take longer. */
  private static final Duration APPROVAL_TIMEOUT = Duration.ofMinutes(10);

  private final ApiClient client;
  private final InstantSource clock;

  CertificateRequester(ApiClient client, InstantSource clock) {
    this.client = client;
    this.clock = clock;
  }

  /** Requests the node's client certificate. */
  Identity requestClientCert(String nodeName) throws IOException, InterruptedException {
    var csr = NodeCredentials.createCsr(nodeName);
    var key = create("node-csr-", csr.pem(), "kubernetes.io/kube-apiserver-client-kubelet",
        KeyUsage.CLIENT_AUTH);
    return await(key, csr, PAUSES, APPROVAL_TIMEOUT);
  }

  /** Requests the node's serving certificate for these names. */
  Identity requestServingCert(String nodeName, ServingNames names, Duration limit) throws IOException,
      InterruptedException {
    var csr = NodeCredentials.createCsr(nodeName, names);
    var key = create("csr-", csr.pem(), "kubernetes.io/kubelet-serving", KeyUsage.SERVER_AUTH);
    LOG.info("Requested a serving certificate: CertificateSigningRequest {}", key.name());
    return await(key, csr, SERVING_PAUSES, limit);
  }

  private Identity await(ObjectKey key, NodeCredentials.Csr csr, Backoff pauses, Duration limit)
      throws IOException, InterruptedException {
    var end = clock.instant().plus(limit);
    return Wait.forever().backingOff(pauses).<Identity, IOException>untilPresent(() -> {
      if (!clock.instant().isBefore(end)) {
        throw new IOException("the certificate request " + key.name() + " was not approved within "
            + limit.toMinutes() + " minutes; to approve it, run: kubectl certificate approve " + key.name());
      }
      var status = client.get(CertificateSigningRequest.TYPE, key).status();
      var certificate = status.certificate();
      if (certificate.length > 0) {
        return Optional.of(csr.toIdentity(NodeCredentials.chain(certificate, key.name())));
      }
      throwIfDenied(key, status);
      return Optional.empty();
    }).orElseThrow();
  }

  private static void throwIfDenied(ObjectKey key, CertificateSigningRequestStatus status) throws IOException {
    for (var condition : status.conditions()) {
      var type = condition.type();
      if (type.equals("Denied") || type.equals("Failed")) {
        throw new IOException("the certificate request " + key.name() + " was refused: "
            + (condition.hasMessage() ? condition.message() : condition.reason()));
      }
    }
  }

  private ObjectKey create(String prefix, String pem, String signer, KeyUsage usage) {
    var request = CertificateSigningRequest.empty();
    request.editMetadata().setGenerateName(prefix);
    request.editSpec().setRequest(pem.getBytes(StandardCharsets.US_ASCII)).setSignerName(signer)
        .setUsages(List.of(KeyUsage.DIGITAL_SIGNATURE, usage));
    return ObjectKey.of(client.create(CertificateSigningRequest.TYPE, "", request));
  }
}
