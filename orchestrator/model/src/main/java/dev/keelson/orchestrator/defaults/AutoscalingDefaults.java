package dev.keelson.orchestrator.defaults;

import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.autoscaling.v2.HPAScalingPolicy;
import dev.keelson.orchestrator.types.autoscaling.v2.HPAScalingRules;
import dev.keelson.orchestrator.types.autoscaling.v2.HorizontalPodAutoscaler;
import dev.keelson.orchestrator.types.autoscaling.v2.MetricSpec;
import java.util.List;

/** The defaults of horizontal pod autoscalers. */
public final class AutoscalingDefaults {
  private static final int CPU_PERCENT = 80;
  private static final int PERIOD_SECONDS = 15;

  private AutoscalingDefaults() {}

  /** Defaults autoscaling/v1, which supports only CPU. Its view class has the same simple name as that of v2. */
  public static void v1(ApiObject autoscaler) {
    var spec = dev.keelson.orchestrator.types.autoscaling.v1.HorizontalPodAutoscaler.of(autoscaler.json()).editSpec();
    spec.setMinReplicasIfUnset(1);
    if (!autoscaler.metadata().annotations().containsKey("autoscaling.alpha.kubernetes.io/metrics")) {
      spec.setTargetCPUUtilizationPercentageIfUnset(CPU_PERCENT);
    }
  }

  public static void v2(HorizontalPodAutoscaler autoscaler) {
    var spec = autoscaler.editSpec();
    spec.setMinReplicasIfUnset(1);
    if (spec.metrics().isEmpty()) {
      var cpu = MetricSpec.empty().setType("Resource");
      cpu.editResource().setName("cpu").editTarget().setType("Utilization").setAverageUtilization(CPU_PERCENT);
      spec.setMetrics(List.of(cpu));
    }
    if (spec.behavior().isPresent()) { // the annotation of version 1 can hold any JSON value
      var up = spec.behavior().editScaleUp();
      up.setStabilizationWindowSecondsIfUnset(0);
      rules(up, List.of(policy("Pods", 4), policy("Percent", 100)));
      // The scale-down stabilization window is left to the controller.
      rules(spec.behavior().editScaleDown(), List.of(policy("Percent", 100)));
    }
  }

  private static void rules(HPAScalingRules rules, List<HPAScalingPolicy> policies) {
    rules.setSelectPolicyIfUnset("Max");
    if (!rules.hasPolicies()) {
      rules.setPolicies(policies);
    }
  }

  private static HPAScalingPolicy policy(String type, int value) {
    return HPAScalingPolicy.empty().setType(type).setValue(value).setPeriodSeconds(PERIOD_SECONDS);
  }
}
