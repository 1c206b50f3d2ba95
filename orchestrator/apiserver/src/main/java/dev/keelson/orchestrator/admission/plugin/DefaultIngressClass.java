package dev.keelson.orchestrator.admission.plugin;

import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.Mutator;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.object.DefaultClass;
import dev.keelson.orchestrator.types.networking.v1.Ingress;
import dev.keelson.orchestrator.types.networking.v1.IngressClass;
import java.util.List;

/** Sets the default class for an ingress without one. */
final class DefaultIngressClass implements Mutator {
  private static final List<String> DEFAULT_ANNOTATIONS = List.of("ingressclass.kubernetes.io/is-default-class");
  private static final String CLASS_ANNOTATION = "kubernetes.io/ingress.class";

  private final Lookup lookup;

  DefaultIngressClass(Lookup lookup) {
    this.lookup = lookup;
  }

  @Override
  public void mutate(Review review) {
    if (review.creates(Ingress.TYPE)) {
      review.object(Ingress.TYPE).ifPresent(this::choose);
    }
  }

  private void choose(Ingress ingress) {
    var spec = ingress.editSpec();
    if (spec.hasIngressClassName() || ingress.metadata().annotations().containsKey(CLASS_ANNOTATION)) {
      return;
    }
    DefaultClass.among(lookup.list(IngressClass.TYPE, ""), DEFAULT_ANNOTATIONS).ifPresent(spec::setIngressClassName);
  }
}
