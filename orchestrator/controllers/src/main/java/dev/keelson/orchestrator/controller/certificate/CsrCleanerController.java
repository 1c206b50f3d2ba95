package dev.keelson.orchestrator.controller.certificate;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.certificates.v1.CertificateSigningRequest;
import java.time.Duration;
import java.time.InstantSource;

/** Deletes old certificate requests, whether they were decided or not. Runs on ControlLoop workers. */
public final class CsrCleanerController implements Controller {
  private static final Duration PERIOD = Duration.ofHours(1);

  private final ApiClient client;
  private final InstantSource clock;
  private final Lister<CertificateSigningRequest> requests;

  public CsrCleanerController(ControllerContext context) {
    this.client = context.client();
    this.clock = context.clock();
    this.requests = context.informers().of(CertificateSigningRequest.TYPE);
  }

  @Override
  public String name() {
    return "certificatesigningrequest-cleaner";
  }

  @Override
  public void watch(Sources sources) {
    sources.every(PERIOD, () -> requests.all().stream().map(ObjectKey::of));
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    requests.get(key).filter(request -> CsrExpiry.isExpired(request, clock.instant()))
        .ifPresent(request -> client.delete(CertificateSigningRequest.TYPE, key,
            Deletion.background().ifUid(request.uid())));
    return Outcome.SETTLED;
  }
}
