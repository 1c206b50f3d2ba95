package dev.keelson.orchestrator.rules.pod;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.core.v1.ContainerField;
import dev.keelson.orchestrator.rules.fields.core.v1.ExecActionField;
import dev.keelson.orchestrator.rules.fields.core.v1.GRPCActionField;
import dev.keelson.orchestrator.rules.fields.core.v1.HTTPGetActionField;
import dev.keelson.orchestrator.rules.fields.core.v1.ProbeField;
import dev.keelson.orchestrator.rules.fields.core.v1.SleepActionField;
import dev.keelson.orchestrator.rules.fields.core.v1.TCPSocketActionField;
import dev.keelson.orchestrator.value.Identifiers;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Validates probes and lifecycle hooks. */
final class Handlers {
  private static final Set<String> SCHEMES = Set.of("HTTP", "HTTPS");

  private Handlers() {}

  static void hooksAndProbes(ContainerField container, FieldValue gracePeriodSeconds) {
    for (var hook : List.of(container.lifecycle().postStart(), container.lifecycle().preStop())) {
      if (hook.present()) {
        handler(hook, gracePeriodSeconds, hook.exec(), hook.httpGet(), hook.tcpSocket(), hook.sleep());
      }
    }
    probe(container.livenessProbe(), gracePeriodSeconds, true);
    probe(container.readinessProbe(), gracePeriodSeconds, false);
    probe(container.startupProbe(), gracePeriodSeconds, true);
  }

  /** @param kills whether a failure kills the container; the success threshold must then be 1 */
  private static void probe(ProbeField probe, FieldValue gracePeriodSeconds, boolean kills) {
    if (!probe.present()) {
      return;
    }
    handler(probe, gracePeriodSeconds, probe.exec(), probe.httpGet(), probe.tcpSocket(), probe.grpc());
    List.of(probe.initialDelaySeconds(), probe.timeoutSeconds(), probe.periodSeconds(), probe.successThreshold(),
        probe.failureThreshold()).forEach(Values::notNegative);
    var grace = probe.terminationGracePeriodSeconds();
    if (grace.present() && grace.number() <= 0) {
      grace.invalid("must be greater than 0");
    }
    if (kills && probe.successThreshold().number() != 1) {
      probe.successThreshold().orZero().invalid("must be 1");
    }
    if (!kills && grace.present()) {
      grace.invalid("must not be set for readinessProbes");
    }
  }

  private static void handler(FieldValue handler, FieldValue gracePeriodSeconds, FieldValue... actions) {
    var present = Stream.of(actions).filter(FieldValue::present).toList();
    if (present.isEmpty()) {
      handler.required("must specify a handler type");
      return;
    }
    present.stream().skip(1).forEach(other -> other.forbidden("may not specify more than 1 handler type"));
    switch (present.getFirst()) {
      case ExecActionField exec -> Values.requiredText(exec.command());
      case HTTPGetActionField http -> http(http);
      case SleepActionField sleep -> sleep(sleep, gracePeriodSeconds);
      case TCPSocketActionField socket -> Ports.numberOrName(socket.port());
      case GRPCActionField grpc -> Ports.numberOrName(grpc.port());
      default -> { }
    }
  }

  private static void http(HTTPGetActionField action) {
    Values.requiredText(action.pathField());
    Ports.numberOrName(action.port());
    Values.supported(action.scheme(), SCHEMES);
    for (var header : action.httpHeaders()) {
      var name = header.name().text();
      Identifiers.httpHeaderErrors(name).forEach(problem -> action.httpHeaders().invalid(name, problem));
    }
  }

  private static void sleep(SleepActionField action, FieldValue gracePeriodSeconds) {
    var seconds = action.seconds().number();
    if (gracePeriodSeconds.present() && (seconds < 0 || seconds > gracePeriodSeconds.number())) {
      action.with(action.seconds().orZero().node()).invalid(
          "must be non-negative and less than terminationGracePeriodSeconds (" + gracePeriodSeconds.number() + ")");
    }
  }
}
