package dev.keelson.orchestrator.rules.pod;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Validates a pod's resource claims, and the references to them in containers and in the status. */
final class ResourceClaims {
  private static final String CLAIM = "resourceClaimName";
  private static final String TEMPLATE = "resourceClaimTemplateName";

  private ResourceClaims() {}

  static void ofPod(FieldValue claims) {
    var names = new HashSet<String>();
    for (var claim : claims.items()) {
      var name = claim.at("name");
      if (name.blank()) {
        name.required("");
      } else if (!names.add(name.text())) {
        name.duplicate();
      } else {
        Values.label(name);
      }
      var sources = Stream.of(CLAIM, TEMPLATE).map(claim::at).filter(FieldValue::present).toList();
      if (sources.size() > 1) {
        claim.invalid(shown(claim), "at most one of `" + CLAIM + "` or `" + TEMPLATE + "` may be specified");
      } else if (sources.isEmpty()) {
        claim.invalid(shown(claim), "must specify one of: `" + CLAIM + "`, `" + TEMPLATE + "`");
      }
      sources.forEach(Values::subdomain);
    }
  }

  /** With the field names of Kubernetes' internal type. */
  private static JsonNode shown(FieldValue claim) {
    return JsonNodeFactory.instance.objectNode().put("Name", claim.at("name").text())
        .put("ResourceClaimName", claim.at(CLAIM).node().textValue())
        .put("ResourceClaimTemplateName", claim.at(TEMPLATE).node().textValue());
  }

  /** A container uses a claim either whole or by some of its requests. */
  static void ofContainer(FieldValue claims, FieldValue podClaims) {
    if (claims.blank()) {
      return;
    }
    var known = names(podClaims);
    var hint = "must be one of the names in pod.spec.resourceClaims"
        + (known.isEmpty() ? " which is empty" : ": " + String.join(", ", known));
    var used = new HashSet<String>();
    var references = new HashSet<String>();
    for (var claim : claims.items()) {
      var name = claim.with(claim.at("name").node());
      var request = claim.at("request");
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

  static void ofStatus(FieldValue statuses, FieldValue podClaims) {
    var known = names(podClaims);
    var seen = new HashSet<String>();
    for (var status : statuses.items()) {
      var name = status.at("name");
      if (!known.contains(name.text())) {
        name.invalid("must match the name of an entry in `spec.resourceClaims`");
      }
      if (!seen.add(name.text())) {
        name.duplicate();
      }
      if (status.at(CLAIM).present()) {
        Values.subdomain(name.with(status.at(CLAIM).node()));
      }
    }
  }

  private static Set<String> names(FieldValue podClaims) {
    return podClaims.items().stream().map(claim -> claim.at("name").text()).filter(name -> !name.isEmpty())
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
