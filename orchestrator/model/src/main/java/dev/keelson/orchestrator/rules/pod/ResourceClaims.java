package dev.keelson.orchestrator.rules.pod;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.ListField;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.core.v1.PodResourceClaimField;
import dev.keelson.orchestrator.rules.fields.core.v1.PodResourceClaimStatusField;
import dev.keelson.orchestrator.rules.fields.core.v1.ResourceClaimField;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Validates a pod's resource claims, and the references to them in containers and in the status. */
final class ResourceClaims {
  private ResourceClaims() {}

  static void checkPod(ListField<PodResourceClaimField> claims) {
    var names = new HashSet<String>();
    for (var claim : claims) {
      var name = claim.name();
      if (name.blank()) {
        name.required("");
      } else if (!names.add(name.text())) {
        name.duplicate();
      } else {
        Values.label(name);
      }
      var sources = Stream.of(claim.resourceClaimName(), claim.resourceClaimTemplateName())
          .filter(FieldValue::present).toList();
      if (sources.size() > 1) {
        claim.invalid(asInternalType(claim),
            "at most one of `resourceClaimName` or `resourceClaimTemplateName` may be specified");
      } else if (sources.isEmpty()) {
        claim.invalid(asInternalType(claim), "must specify one of: `resourceClaimName`, `resourceClaimTemplateName`");
      }
      sources.forEach(Values::subdomain);
    }
  }

  /** Returns the claim with the field names of Kubernetes' internal type. */
  private static JsonNode asInternalType(PodResourceClaimField claim) {
    return JsonNodeFactory.instance.objectNode().put("Name", claim.name().text())
        .put("ResourceClaimName", claim.resourceClaimName().node().textValue())
        .put("ResourceClaimTemplateName", claim.resourceClaimTemplateName().node().textValue());
  }

  /** A container uses a claim either whole or by some of its requests. */
  static void checkContainer(ListField<ResourceClaimField> claims, ListField<PodResourceClaimField> podClaims) {
    if (claims.blank()) {
      return;
    }
    var known = names(podClaims);
    var hint = "must be one of the names in pod.spec.resourceClaims"
        + (known.isEmpty() ? " which is empty" : ": " + String.join(", ", known));
    var used = new HashSet<String>();
    var references = new HashSet<String>();
    for (var claim : claims) {
      var name = claim.with(claim.name().node());
      var request = claim.request();
      if (name.blank()) {
        claim.required("");
        continue;
      }
      if (references.contains(name.text()) || (request.blank() && used.contains(name.text()))) {
        name.duplicate();
      } else if (request.blank()) {
        references.add(name.text());
      } else {
        Values.label(request);
        if (!references.add(name.text() + "/" + request.text())) {
          claim.duplicate(TextNode.valueOf(name.text() + "/" + request.text()));
        }
      }
      used.add(name.text());
      if (!known.contains(name.text())) {
        name.notFound(hint);
      }
    }
  }

  static void checkStatus(ListField<PodResourceClaimStatusField> statuses, ListField<PodResourceClaimField> podClaims) {
    var known = names(podClaims);
    var seen = new HashSet<String>();
    for (var status : statuses) {
      var name = status.name();
      if (!known.contains(name.text())) {
        name.invalid("must match the name of an entry in `spec.resourceClaims`");
      }
      if (!seen.add(name.text())) {
        name.duplicate();
      }
      if (status.resourceClaimName().present()) {
        Values.subdomain(name.with(status.resourceClaimName().node()));
      }
    }
  }

  private static Set<String> names(ListField<PodResourceClaimField> podClaims) {
    return podClaims.stream().map(claim -> claim.name().text()).filter(name -> !name.isEmpty())
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
