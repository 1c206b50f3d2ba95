package dev.keelson.orchestrator.rules.pod;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.ListField;
import dev.keelson.orchestrator.rules.fields.core.v1.PodField;
import dev.keelson.orchestrator.rules.fields.core.v1.VolumeField;
import java.util.List;

/** Validates a pod: its annotations, and the rules that do not apply to templates. */
public final class Pods {
  static final String MIRROR = "kubernetes.io/config.mirror";
  private static final String DELETION_COST = "controller.kubernetes.io/pod-deletion-cost";

  private Pods() {}

  public static void validateCreate(PodField pod) {
    common(pod);
    AppArmorAnnotations.validateCreate(pod);
    FencingAnnotation.check(pod.metadata().annotations());
    var spec = pod.spec();
    LabelKeys.check(spec);
    if (!spec.ephemeralContainers().blank()) {
      spec.ephemeralContainers().forbidden("cannot be set on create");
    }
    if (!spec.nodeName().blank() && !spec.schedulingGates().blank()) {
      spec.nodeName().forbidden("cannot be set until all schedulingGates have been cleared");
    }
  }

  /** Checks the rules that apply to both creation and update. */
  public static void common(PodField pod) {
    annotations(pod);
    var spec = pod.spec();
    PodSpecs.spec(spec, true);
    Volumes.claimNames(spec.volumes(), pod.metadata().name().text());
    if (spec.serviceAccountName().blank()) {
      tokensWithoutAccount(spec.volumes());
    }
    for (var list : List.of(spec.containers(), spec.initContainers(), Containers.ephemeralOf(spec))) {
      list.forEach(container -> checkTrimmed(container.image()));
    }
  }

  private static void annotations(PodField pod) {
    var annotations = pod.metadata().annotations();
    if (annotations.key(MIRROR).present() && pod.spec().nodeName().blank()) {
      annotations.key(MIRROR).invalid("must set spec.nodeName if mirror pod annotation is set");
    }
    if (annotations.key(MIRROR).present() && !pod.spec().resourceClaims().blank()) {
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

  private static void tokensWithoutAccount(ListField<VolumeField> volumes) {
    for (var volume : volumes) {
      for (var source : volume.projected().sources()) {
        if (source.serviceAccountToken().present()) {
          source.serviceAccountToken().forbidden("must not be specified when serviceAccountName is not set");
        }
      }
    }
  }

  static void checkTrimmed(FieldValue image) {
    if (!image.text().equals(image.text().strip())) {
      image.invalid("must not have leading or trailing whitespace");
    }
  }
}
