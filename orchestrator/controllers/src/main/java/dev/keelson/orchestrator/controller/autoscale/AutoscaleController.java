package dev.keelson.orchestrator.controller.autoscale;

import dev.keelson.orchestrator.client.discovery.ScaleClient;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.autoscaling.v2.HorizontalPodAutoscaler;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.time.Duration;

/** The controller of HorizontalPodAutoscalers. Runs on ControlLoop workers. */
public final class AutoscaleController implements Controller {
  /** kube-controller-manager's --horizontal-pod-autoscaler-sync-period. */
  private static final Duration PERIOD = Duration.ofSeconds(15);

  private final ControllerContext context;
  private final Lister<HorizontalPodAutoscaler> autoscalers;
  private final ScaleTargets scales;
  private final MetricReader metrics;
  private final Recommendations recommendations = new Recommendations();

  public AutoscaleController(ControllerContext context) {
    this.context = context;
    autoscalers = context.informers().of(HorizontalPodAutoscaler.TYPE);
    var kinds = new ScaleClient(context.client());
    scales = new ScaleTargets(kinds, context.informers().of(Pod.TYPE));
    metrics = new MetricReader(context, kinds);
  }

  @Override
  public String name() {
    return "horizontalpodautoscaler";
  }

  /** Watches only the spec. Status changes are ignored, because every autoscaler is reconciled periodically. */
  @Override
  public void watch(Sources sources) {
    sources.on(HorizontalPodAutoscaler.TYPE, (before, after) -> {
      var spec = after.map(HorizontalPodAutoscaler::spec);
      if (before.isEmpty() || !before.map(HorizontalPodAutoscaler::spec).equals(spec)) {
        after.or(() -> before).map(ObjectKey::of).ifPresent(sources::enqueue);
      }
    });
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    var found = autoscalers.get(key);
    if (found.isEmpty()) {
      recommendations.forget(key);
      scales.forget(key);
      return Outcome.SETTLED;
    }
    new AutoscalerSync(context, scales, metrics, recommendations, key, found.get()).run();
    return Outcome.checkAgainAfter(PERIOD);
  }
}
