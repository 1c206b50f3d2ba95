package dev.keelson.orchestrator.rules.network;

import static dev.keelson.orchestrator.release.Release.V1_33;

import dev.keelson.orchestrator.release.Feature;
import dev.keelson.orchestrator.rules.check.DomainPaths;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.core.v1.TypedLocalObjectReferenceField;
import dev.keelson.orchestrator.rules.fields.networking.v1.HTTPIngressPathField;
import dev.keelson.orchestrator.rules.fields.networking.v1.IngressBackendField;
import dev.keelson.orchestrator.rules.fields.networking.v1.IngressClassField;
import dev.keelson.orchestrator.rules.fields.networking.v1.IngressField;
import dev.keelson.orchestrator.rules.fields.networking.v1.IngressRuleField;
import dev.keelson.orchestrator.rules.fields.networking.v1.IngressServiceBackendField;
import dev.keelson.orchestrator.value.Identifiers;
import dev.keelson.orchestrator.value.IpSyntax;
import dev.keelson.orchestrator.value.Names;
import java.util.List;
import java.util.Set;

/** Validates ingresses and their classes. */
final class Ingresses {
  private static final int CONTROLLER_CHARACTERS_MAX = 250;
  private static final Set<String> PATH_TYPES = Set.of("Exact", "ImplementationSpecific", "Prefix");
  private static final List<String> NOT_IN_PATHS = List.of("//", "/./", "/../", "%2f", "%2F");
  private static final String CLASS_ANNOTATION = "kubernetes.io/ingress.class";

  private Ingresses() {}

  static void validateCreate(IngressField ingress) {
    var annotation = ingress.metadata().annotations().key(CLASS_ANNOTATION);
    var className = ingress.spec().ingressClassName();
    if (annotation.present() && className.present() && !className.is(annotation.text())) {
      annotation.shownAs(ingress.pseudoField("annotations").dottedKey(CLASS_ANNOTATION))
          .invalid("must match `ingressClassName` when both are specified");
    }
    check(ingress);
  }

  static void check(IngressField ingress) {
    var spec = ingress.spec();
    if (spec.rules().blank() && !spec.defaultBackend().present()) {
      spec.with(spec.rules().orEmptyMap().node()).invalid("either `defaultBackend` or `rules` must be specified");
    }
    if (spec.defaultBackend().present()) {
      backend(spec.defaultBackend());
    }
    spec.rules().forEach(Ingresses::rule);
    for (var entry : spec.tls()) {
      if (entry.release().atLeast(V1_33) && !entry.secretName().blank()) {
        Values.subdomain(entry.secretName());
      }
      for (var host : entry.hosts()) {
        host.invalid(host.text().contains("*") ? Names.wildcardErrors(host.text())
            : Names.subdomainErrors(host.text()));
      }
    }
    if (spec.ingressClassName().present()) {
      Values.subdomain(spec.ingressClassName());
    }
  }

  private static void rule(IngressRuleField rule) {
    var host = rule.host();
    if (!host.blank()) {
      if (IpSyntax.parse(host.text()).isPresent()) {
        host.invalid("must be a DNS name, not an IP address");
      }
      host.invalid(host.text().contains("*") ? Names.wildcardErrors(host.text()) : Names.subdomainErrors(host.text()));
    }
    var http = rule.http();
    if (http.present() && http.paths().blank()) {
      http.paths().required("");
    }
    http.paths().forEach(Ingresses::path);
  }

  private static void path(HTTPIngressPathField httpPath) {
    var path = httpPath.pathField();
    var type = httpPath.pathType();
    if (!type.present()) {
      type.required("pathType must be specified");
      return;
    }
    switch (type.text()) {
      case "Exact", "Prefix" -> wellFormed(path);
      case "ImplementationSpecific" -> {
        if (!path.blank() && !path.text().startsWith("/")) {
          path.invalid("must be an absolute path");
        }
      }
      default -> type.unsupported(PATH_TYPES);
    }
    backend(httpPath.backend());
  }

  private static void wellFormed(FieldValue path) {
    if (!path.text().startsWith("/")) {
      path.invalid("must be an absolute path");
    }
    for (var bad : NOT_IN_PATHS) {
      if (path.text().contains(bad)) {
        path.invalid("must not contain '" + bad + "'");
      }
    }
    for (var bad : List.of("/..", "/.")) {
      if (path.text().endsWith(bad)) {
        path.invalid("cannot end with '" + bad + "'");
      }
    }
  }

  private static void backend(IngressBackendField backend) {
    var service = backend.service();
    var resource = backend.resource();
    if (service.present() && resource.present()) {
      backend.invalid("", "cannot set both resource and service backends");
    } else if (resource.present()) {
      reference(resource);
    } else if (service.present()) {
      service(service, backend.release().atLeast(V1_33) ? backend : service);
    } else if (backend.release().atLeast(V1_33)) {
      backend.invalid("", "resource or service backend is required");
    } else {
      backend.required("resource or service backend is required");
    }
  }

  private static void reference(TypedLocalObjectReferenceField reference) {
    if (reference.release().atLeast(V1_33) && reference.apiGroup().present()) {
      Values.subdomain(reference.apiGroup());
    }
    for (var part : List.of(reference.kind(), reference.name())) {
      Values.requiredText(part);
      if (!reference.legacyRules()) {
        part.invalid(Names.pathSegmentErrors(part.text()));
      }
    }
  }

  /** @param errorField where errors of the port's name and number together are reported */
  private static void service(IngressServiceBackendField service, FieldValue errorField) {
    if (service.name().blank()) {
      service.name().required("");
    } else if (service.enabled(Feature.RELAXED_SERVICE_NAME_VALIDATION)) {
      Values.label(service.name());
    } else {
      service.name().invalid(Names.dns1035LabelErrors(service.name().text()));
    }
    var name = service.port().name();
    var number = service.port().numberField();
    if (!name.blank() && number.number() != 0) {
      errorField.invalid("", "cannot set both port name & port number");
    } else if (!name.blank()) {
      name.invalid(Identifiers.portNameErrors(name.text()));
    } else if (number.number() != 0) {
      Values.portNumber(number);
    } else {
      errorField.required("port name or number is required");
    }
  }

  static void validateStatusUpdate(IngressField ingress, IngressField old) {
    if (!ingress.legacyRules()) {
      ingress.status().loadBalancer().ingress().forEach(entry -> Services.balancerEntry(entry.ip(), entry.hostname()));
    }
  }

  static void ingressClass(IngressClassField ingressClass) {
    var controller = ingressClass.spec().controller();
    DomainPaths.check(controller);
    if (controller.text().length() > CONTROLLER_CHARACTERS_MAX) {
      controller.tooLong(CONTROLLER_CHARACTERS_MAX);
    }
    var parameters = ingressClass.spec().parameters();
    if (parameters.present()) {
      reference(TypedLocalObjectReferenceField.of(parameters));
      scope(parameters.scope(), parameters.namespace());
    }
  }

  private static void scope(FieldValue scope, FieldValue namespace) {
    Values.supported(scope, Set.of("Cluster", "Namespace"));
    if (scope.is("Namespace") && !scope.legacyRules() && namespace.present()) {
      Values.label(namespace);
    } else if (scope.is("Namespace") && namespace.blank()) {
      namespace.required("`parameters.scope` is set to 'Namespace'");
    } else if (scope.is("Cluster") && namespace.present()) {
      namespace.forbidden("`parameters.scope` is set to 'Cluster'");
    }
  }

  static void validateClassUpdate(IngressClassField ingressClass, IngressClassField old) {
    Values.unchanged(ingressClass.spec().controller(), old.spec().controller());
  }
}
