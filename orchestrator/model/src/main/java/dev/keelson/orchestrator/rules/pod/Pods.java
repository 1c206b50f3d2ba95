package dev.keelson.orchestrator.rules.pod;

import dev.keelson.orchestrator.rules.check.FieldValue;
import java.util.List;

/** Validates pods: what is not part of their spec. */
public final class Pods {
  static final String MIRROR = "kubernetes.io/config.mirror";
  private static final String DELETION_COST = "controller.kubernetes.io/pod-deletion-cost";

  private Pods() {}

  public static void created(FieldValue pod) {
    common(pod);
    AppArmorAnnotations.created(pod);
    var spec = pod.at("spec");
    LabelKeys.check(spec);
    if (!spec.at("ephemeralContainers").blank()) {
      spec.at("ephemeralContainers").forbidden("cannot be set on create");
    }
    if (!spec.at("nodeName").blank() && !spec.at("schedulingGates").blank()) {
      spec.at("nodeName").forbidden("cannot be set until all schedulingGates have been cleared");
    }
  }

  /** The rules for every version of a pod. */
  public static void common(FieldValue pod) {
    annotations(pod);
    var spec = pod.at("spec");
    PodSpecs.spec(spec, true);
    Volumes.claimNames(spec.at("volumes"), pod.at("metadata", "name").text());
    if (spec.at("serviceAccountName").blank()) {
      tokensWithoutAccount(spec.at("volumes"));
    }
    for (var list : List.of("containers", "initContainers", "ephemeralContainers")) {
      spec.at(list).items().forEach(container -> trimmed(container.at("image")));
    }
  }

  private static void annotations(FieldValue pod) {
    var annotations = pod.at("metadata", "annotations");
    if (annotations.key(MIRROR).present() && pod.at("spec", "nodeName").blank()) {
      annotations.key(MIRROR).invalid("must set spec.nodeName if mirror pod annotation is set");
    }
    if (annotations.key(MIRROR).present() && !pod.at("spec", "resourceClaims").blank()) {
      pod.key("").forbidden("static pods do not support resource claims");
    }
    var cost = annotations.key(DELETION_COST);
    if (cost.present() && !isInt32(cost.text())) {
      cost.invalid("must be a 32bit integer");
    }
  }

  private static boolean isInt32(String text) {
    try {
      Integer.parseInt(text);
      return !text.startsWith("+") && (text.equals("0") || !text.startsWith("0"));
    } catch (NumberFormatException notANumber) {
      return false;
    }
  }

  private static void tokensWithoutAccount(FieldValue volumes) {
    for (var volume : volumes.items()) {
      for (var source : volume.at("projected", "sources").items()) {
        if (source.at("serviceAccountToken").present()) {
          source.at("serviceAccountToken").forbidden("must not be specified when serviceAccountName is not set");
        }
      }
    }
  }

  static void trimmed(FieldValue image) {
    if (!image.text().equals(image.text().strip())) {
      image.invalid("must not have leading or trailing whitespace");
    }
  }
}
