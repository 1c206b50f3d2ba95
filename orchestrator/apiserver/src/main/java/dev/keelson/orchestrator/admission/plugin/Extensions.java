package dev.keelson.orchestrator.admission.plugin;

import dev.keelson.orchestrator.admission.Checker;
import dev.keelson.orchestrator.admission.Mutator;

/** The plugins that users configure with objects: webhooks and policies. */
public record Extensions(
    Mutator mutatingPolicies, Mutator mutatingWebhooks, Checker policies, Checker validatingWebhooks) {
  public static final Extensions NONE = new Extensions(_ -> { }, _ -> { }, _ -> { }, _ -> { });
}
