package dev.keelson.orchestrator.client.review;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.types.authorization.v1.SubjectAccessReview;
import dev.keelson.orchestrator.user.User;
import java.time.Duration;
import java.time.InstantSource;

/** Authorizes users with SubjectAccessReviews, and caches the results. Thread-safe; calls block. */
public final class AccessReviews {
  /** The cache time of an approval. A revoked permission keeps working for this long. */
  private static final Duration GRANTED_TTL = Duration.ofMinutes(1);

  private static final Duration DENIED_TTL = Duration.ofSeconds(10);

  private final ApiClient client;
  private final TtlCache<CacheKey, Boolean> decisions;

  private record CacheKey(User user, Access access) {}

  /** @param client needs permission to create SubjectAccessReviews */
  public AccessReviews(ApiClient client, InstantSource clock) {
    this.client = client;
    this.decisions = new TtlCache<>(clock);
  }

  public boolean allows(User user, Access access) {
    var key = new CacheKey(user, access);
    var known = decisions.find(key);
    if (known.isPresent()) {
      return known.get();
    }
    boolean granted = sendReview(user, access);
    decisions.put(key, granted, granted ? GRANTED_TTL : DENIED_TTL);
    return granted;
  }

  private boolean sendReview(User user, Access access) {
    var review = SubjectAccessReview.empty();
    access.addTo(
        review.editSpec().setUser(user.name()).setUid(user.uid()).setGroups(user.groups()).setExtra(user.extra()));
    return client.create(SubjectAccessReview.TYPE, "", review).status().allowed();
  }
}
