package dev.keelson.orchestrator.server;

import dev.keelson.base.Uuids;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.match.PatchedObjects;
import dev.keelson.orchestrator.admission.plugin.Extensions;
import dev.keelson.orchestrator.admission.policy.BoundMutations;
import dev.keelson.orchestrator.admission.policy.MutatingPolicies;
import dev.keelson.orchestrator.admission.policy.TypeCheck;
import dev.keelson.orchestrator.admission.policy.ValidatingPolicies;
import dev.keelson.orchestrator.admission.webhook.MutatingWebhooks;
import dev.keelson.orchestrator.admission.webhook.ValidatingWebhooks;
import dev.keelson.orchestrator.admission.webhook.Webhooks;
import dev.keelson.orchestrator.authz.Authorizer;
import dev.keelson.orchestrator.custom.Converter;
import dev.keelson.orchestrator.endpoint.ResourceCatalog;
import dev.keelson.orchestrator.schema.Schema;
import dev.keelson.orchestrator.server.background.Follower;
import dev.keelson.orchestrator.server.background.Follower.Observer;
import dev.keelson.orchestrator.server.background.PolicyKeeper;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.admissionregistration.v1.MutatingAdmissionPolicy;
import dev.keelson.orchestrator.types.admissionregistration.v1.MutatingAdmissionPolicyBinding;
import dev.keelson.orchestrator.types.admissionregistration.v1.ValidatingAdmissionPolicyBinding;
import dev.keelson.orchestrator.verb.KindStrategies;
import dev.keelson.orchestrator.webhook.HttpsCaller;
import dev.keelson.serving.lifecycle.Closer;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Creates and connects webhooks and policies, and the watches that update them. */
final class ExtensionWiring {
  private static final String GROUP = "admissionregistration.k8s.io";

  private final Webhooks mutating;
  private final Webhooks validating;
  private final ValidatingPolicies policies;
  private final BoundMutations mutations = new BoundMutations();
  private final Authorizer authorizer;
  private final HttpsCaller caller;
  private final Converter converter;
  private final Lookup lookup;

  ExtensionWiring(Lookup lookup, Authorizer authorizer, RandomGenerator random, InstantSource clock) {
    Supplier<String> ids = () -> Uuids.random(random);
    this.mutating = new Webhooks(lookup, authorizer, ids, clock);
    this.validating = new Webhooks(lookup, authorizer, ids, clock);
    this.lookup = lookup;
    this.authorizer = authorizer;
    this.policies = new ValidatingPolicies(lookup, authorizer);
    this.caller = new HttpsCaller(lookup, random);
    this.converter = new Converter(caller, ids);
  }

  Webhooks webhooks(boolean isMutating) {
    return isMutating ? mutating : validating;
  }

  Converter converter() {
    return converter;
  }

  Extensions plugins(Schema schema, KindStrategies kinds) {
    var objects = new PatchedObjects(schema, kinds::defaults);
    return new Extensions(new MutatingPolicies(mutations, lookup, authorizer, objects),
        new MutatingWebhooks(mutating, caller, (resource, object) -> objects.read(resource, object).object()),
        policies, new ValidatingWebhooks(validating, caller));
  }

  /** Starts the watches. The result completes when all existing webhooks and policies are in effect. */
  CompletableFuture<Void> follow(ResourceCatalog catalog, Closer parts) {
    var synced = new ArrayList<CompletableFuture<Void>>();
    for (var each : List.of(
        new Followed("mutatingadmissionpolicies",
            Observer.of(MutatingAdmissionPolicy::of, mutations::put, mutations::remove)),
        new Followed("mutatingadmissionpolicybindings",
            Observer.of(MutatingAdmissionPolicyBinding::of, mutations::bind, mutations::unbind)),
        new Followed("mutatingwebhookconfigurations",
            Observer.of(ApiObject::of, mutating::put, mutating::remove)),
        new Followed("validatingwebhookconfigurations",
            Observer.of(ApiObject::of, validating::put, validating::remove)),
        new Followed(PolicyKeeper.PLURAL, new PolicyKeeper(policies, new TypeCheck(catalog::registry), lookup)),
        new Followed("validatingadmissionpolicybindings",
            Observer.of(ValidatingAdmissionPolicyBinding::of, policies::bind, policies::unbind)))) {
      if (catalog.stored(GROUP, each.plural()).isPresent()) {
        synced.add(parts.add(Follower.of(catalog, GROUP, each.plural(), each.observer())).synced());
      }
    }
    return CompletableFuture.allOf(synced.toArray(CompletableFuture[]::new));
  }

  private record Followed(String plural, Observer observer) {}
}
