package dev.keelson.orchestrator.convert;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.types.networking.v1.HTTPIngressPath;
import dev.keelson.orchestrator.types.networking.v1.Ingress;
import dev.keelson.orchestrator.types.networking.v1.IngressBackend;
import dev.keelson.orchestrator.types.networking.v1.IngressServiceBackend;
import dev.keelson.orchestrator.types.networking.v1.IngressSpec;
import dev.keelson.orchestrator.types.networking.v1.PathType;
import dev.keelson.orchestrator.view.View;
import java.util.stream.Stream;

/** Converts ingresses: v1beta1 had two fields for a backend instead of a struct, and no path types. */
final class Ingresses {
  // v1beta1 has no views.
  private static final String BACKEND = "backend";
  private static final String SERVICE_NAME = "serviceName";
  private static final String SERVICE_PORT = "servicePort";

  private Ingresses() {}

  static ObjectNode toV1(ObjectNode object) {
    var spec = Ingress.of(object).spec();
    if (spec.isPresent()) {
      Fields.rename(spec.tree(), BACKEND, IngressSpec.DEFAULT_BACKEND_FIELD);
      backendToV1(spec.defaultBackend());
      paths(spec).forEach(path -> {
        backendToV1(path.backend());
        if (!path.hasPathType()) {
          path.setPathType(PathType.IMPLEMENTATION_SPECIFIC);
        }
      });
    }
    return object;
  }

  static ObjectNode fromV1(ObjectNode object) {
    var spec = Ingress.of(object).spec();
    if (spec.isPresent()) {
      backendFromV1(spec.defaultBackend());
      Fields.rename(spec.tree(), IngressSpec.DEFAULT_BACKEND_FIELD, BACKEND);
      paths(spec).forEach(path -> backendFromV1(path.backend()));
    }
    return object;
  }

  private static Stream<HTTPIngressPath> paths(IngressSpec spec) {
    return spec.rules().stream().flatMap(rule -> rule.http().paths().stream()).filter(View::isPresent);
  }

  private static void backendToV1(IngressBackend backend) {
    if (backend.json().has(SERVICE_NAME)) {
      var service = IngressServiceBackend.empty().setName(backend.tree().remove(SERVICE_NAME).asText());
      var port = backend.tree().remove(SERVICE_PORT);
      if (port != null && port.isTextual()) {
        service.editPort().setName(port.asText());
      } else if (port != null) {
        service.editPort().setNumber(port.asInt());
      }
      backend.setService(service);
    }
  }

  private static void backendFromV1(IngressBackend backend) {
    var service = backend.service();
    if (service.isPresent()) {
      var old = backend.removeService().tree().put(SERVICE_NAME, service.name());
      if (service.port().hasNumber()) {
        old.put(SERVICE_PORT, service.port().number());
      } else if (service.port().hasName()) {
        old.put(SERVICE_PORT, service.port().name());
      }
    }
  }
}
