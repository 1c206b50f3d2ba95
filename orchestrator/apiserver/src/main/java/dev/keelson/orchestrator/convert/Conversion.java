package dev.keelson.orchestrator.convert;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.function.UnaryOperator;

/**
 * Converts objects between another version of a kind and the stored one. Both directions change the given tree in
 * place, but leave {@code apiVersion} to the caller.
 */
public record Conversion(UnaryOperator<ObjectNode> toStored, UnaryOperator<ObjectNode> fromStored) {
  /** The versions differ in their name only. */
  public static final Conversion NONE = new Conversion(UnaryOperator.identity(), UnaryOperator.identity());

  public static final Conversion EVENT = new Conversion(Events::toCore, Events::fromCore);
  public static final Conversion AUTOSCALER = new Conversion(Autoscalers::toV2, Autoscalers::fromV2);
  public static final Conversion INGRESS = new Conversion(Ingresses::toV1, Ingresses::fromV1);

  /** Defaults the selector in the workload versions before apps/v1, where it is optional. */
  public static final Conversion SELECTOR = new Conversion(Selectors::fromTemplate, UnaryOperator.identity());
}
