package dev.keelson.orchestrator.admission.webhook;

import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.admission.VersionConverter;
import dev.keelson.orchestrator.admission.match.ExemptWrites;
import dev.keelson.orchestrator.authz.Authorizer;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.admissionregistration.v1.MutatingWebhookConfiguration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;

/**
 * The webhooks of all configurations of one kind, in the order in which they are called: by the name of their
 * configuration, then by their position in it. Thread-safe: a watch updates them while request threads call them.
 */
public final class Webhooks {
  private final Map<String, List<Webhook>> configurations = new ConcurrentSkipListMap<>();
  private final Lookup lookup;
  private final Authorizer authorizer;
  private final Supplier<String> ids;
  private final InstantSource clock;

  /**
   * Creates an empty set of webhooks.
   *
   * @param authorizer evaluates permission checks in match conditions
   * @param ids generates the UIDs of AdmissionReviews
   */
  public Webhooks(Lookup lookup, Authorizer authorizer, Supplier<String> ids, InstantSource clock) {
    this.lookup = lookup;
    this.authorizer = authorizer;
    this.ids = ids;
    this.clock = clock;
  }

  public void put(ApiObject configuration) {
    configurations.put(configuration.name(), MutatingWebhookConfiguration.of(configuration.json()).webhooks().stream()
        .map(webhook -> Webhook.of(configuration.name(), webhook, ids, clock)).toList());
  }

  public void remove(ApiObject configuration) {
    configurations.remove(configuration.name());
  }

  /** Returns a webhook's outage; empty if its last call succeeded or it was not called since its last change. */
  public Optional<FailedCalls.Outage> outage(String configuration, String name) {
    return configurations.getOrDefault(configuration, List.of()).stream().filter(each -> each.name().equals(name))
        .findFirst().flatMap(each -> each.failures().outage());
  }

  /** A matching webhook, with the version in which to send it the write. */
  record Match(Webhook webhook, Resource form) {}

  /** Returns all webhooks, matching or not, or none if the write is exempt. */
  List<Webhook> all(Review review) {
    return configurations.isEmpty() || ExemptWrites.fromWebhooks(review)
        ? List.of() : configurations.values().stream().flatMap(List::stream).toList();
  }

  /** Matches a webhook against the current state of the write; empty if it does not apply. */
  Optional<Match> match(Webhook webhook, Review review) {
    return webhook.matchedVersion(review, lookup, authorizer).map(form -> new Match(webhook, form));
  }

  VersionConverter converter() {
    return lookup.converter();
  }
}
