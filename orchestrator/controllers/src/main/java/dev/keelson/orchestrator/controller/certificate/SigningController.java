package dev.keelson.orchestrator.controller.certificate;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.client.join.LockOut;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.controller.pods.Condition;
import dev.keelson.orchestrator.controller.pods.Conditions;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.orchestrator.pki.Identity;
import dev.keelson.orchestrator.pki.Issuer;
import dev.keelson.orchestrator.pki.Signer;
import dev.keelson.orchestrator.types.certificates.v1.CertificateSigningRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;

/** Signs approved requests with the cluster's CA. Runs on ControlLoop workers. */
public final class SigningController implements Controller {
  private static final Duration LIFETIME_MIN = Duration.ofMinutes(10);

  private final ApiClient client;
  private final InstantSource clock;
  private final Lister<CertificateSigningRequest> requests;
  private final Issuer issuer;
  private final Supplier<Identity> caSupplier;
  private final Duration lifetimeMax;

  /** @param lifetimeMax the maximum and default lifetime of a certificate */
  public SigningController(
      ControllerContext context, Issuer issuer, Supplier<Identity> caSupplier, Duration lifetimeMax) {
    this.client = context.client();
    this.clock = context.clock();
    this.requests = context.informers().of(CertificateSigningRequest.TYPE);
    this.issuer = issuer;
    this.caSupplier = caSupplier;
    this.lifetimeMax = lifetimeMax;
  }

  @Override
  public String name() {
    return "certificatesigningrequest-signing";
  }

  @Override
  public void watch(Sources sources) {
    sources.onEach(CertificateSigningRequest.TYPE);
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    requests.get(key).ifPresent(object -> {
      var request = new Csr(object);
      boolean awaitsSigning = request.isApproved() && !request.isDenied() && !request.hasFailed()
          && request.certificate().isEmpty();
      request.signer().filter(_ -> awaitsSigning).ifPresent(signer -> signOrFail(object.copy(), request, signer));
    });
    return Outcome.SETTLED;
  }

  private void signOrFail(CertificateSigningRequest object, Csr request, Signer signer) {
    var status = object.editStatus();
    var error = validationError(request, signer);
    if (error.isPresent()) {
      var now = clock.instant();
      Conditions.put(status, new Condition("Failed", "True", "SignerValidationFailure", error.get()), now)
          .setLastUpdateTime(now);
    } else {
      var ca = caSupplier.get();
      var uid = Optional.of(object.annotation(LockOut.ANNOTATION))
          .filter(text -> signer == Signer.KUBE_APISERVER_CLIENT_KUBELET && text.matches("[0-9a-f]{16}")).orElse("");
      var certificate = Signer.sign(issuer, ca, request.parsed(), request.usages(), lifetime(object), uid);
      var pem = Certificates.pem(ca.chainOf(certificate));
      status.setCertificate(pem.getBytes(StandardCharsets.US_ASCII));
    }
    client.updateStatus(CertificateSigningRequest.TYPE, object);
  }

  private static Optional<String> validationError(Csr request, Signer signer) {
    try {
      return signer.rejectionReason(request.parsed(), request.usages());
    } catch (IllegalArgumentException unreadable) {
      return Optional.of(String.valueOf(unreadable.getMessage()));
    }
  }

  private Duration lifetime(CertificateSigningRequest object) {
    var desired = object.spec().expirationSeconds();
    if (desired.isEmpty() || desired.getAsInt() >= lifetimeMax.toSeconds()) {
      return lifetimeMax;
    }
    return desired.getAsInt() <= LIFETIME_MIN.toSeconds() ? LIFETIME_MIN : Duration.ofSeconds(desired.getAsInt());
  }
}
