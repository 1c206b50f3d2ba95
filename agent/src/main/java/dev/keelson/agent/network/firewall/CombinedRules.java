package dev.keelson.agent.network.firewall;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Combines the rules of one table from parts that belong to different owners. The cost of a change depends only on the
 * parts that change. If two owners put the same key into a map, the value of the owner that sorts first counts. Only
 * the worker of a {@link RuleSync} uses an instance.
 */
public final class CombinedRules<K extends Comparable<K>> {
  private final RuleSet baseRules;
  private final RefCounted<NftSet> containers = new RefCounted<>();
  private final RefCounted<List<String>> chains = new RefCounted<>();
  private final Map<String, Map<String, List<Claim<K>>>> elements = new HashMap<>();

  private record Claim<K>(K owner, String value) {}

  /** Reference-counted chains or sets, which are the same for all owners that use them. */
  private static final class RefCounted<V> {
    private record Counted<V>(V value, int owners) {}

    private final Map<String, Counted<V>> values = new HashMap<>();

    void add(String name, V value) {
      values.merge(name, new Counted<>(value, 1), (known, _) -> new Counted<>(known.value, known.owners + 1));
    }

    void remove(String name) {
      values.computeIfPresent(name, (_, known) ->
          known.owners == 1 ? null : new Counted<>(known.value, known.owners - 1));
    }

    Optional<V> get(String name) {
      return Optional.ofNullable(values.get(name)).map(Counted::value);
    }
  }

  /** @param baseRules the rules that always exist; no part may have a chain or set of the same name */
  public CombinedRules(RuleSet baseRules) {
    this.baseRules = baseRules;
  }

  /** Adds the part of an owner that has none yet. */
  public void add(K owner, RuleSet part) {
    part.containers().forEach(containers::add);
    part.chains().forEach(chains::add);
    part.elements().forEach((container, entries) -> {
      var claims = elements.computeIfAbsent(container, _ -> new HashMap<>());
      entries.forEach((key, value) ->
          claims.merge(key, List.of(new Claim<>(owner, value)), CombinedRules::inOrder));
    });
  }

  private static <K extends Comparable<K>> List<Claim<K>> inOrder(List<Claim<K>> some, List<Claim<K>> more) {
    return Stream.concat(some.stream(), more.stream()).sorted(Comparator.comparing(Claim::owner)).toList();
  }

  private void remove(K owner, RuleSet part) {
    part.containers().keySet().forEach(containers::remove);
    part.chains().keySet().forEach(chains::remove);
    part.elements().forEach((container, entries) -> {
      var claims = elements.computeIfAbsent(container, _ -> new HashMap<>());
      entries.keySet().forEach(key -> claims.computeIfPresent(key, (_, known) -> {
        var rest = known.stream().filter(claim -> !claim.owner.equals(owner)).toList();
        return rest.isEmpty() ? null : rest;
      }));
    });
  }

  /**
   * Replaces parts, and returns the transaction that does the same in the kernel.
   *
   * @param before the parts that some owners have, exactly as they were added
   * @param after the new parts of these owners
   */
  public String replace(Map<K, RuleSet> before, Map<K, RuleSet> after) {
    var affected = Stream.concat(before.values().stream(), after.values().stream()).toList();
    var present = currentRules(affected);
    before.forEach(this::remove);
    after.forEach(this::add);
    return Transaction.between(present, currentRules(affected));
  }

  /** Returns the current state of the sets, chains and elements that the parts name. */
  private RuleSet currentRules(Collection<RuleSet> parts) {
    var present = new RuleSetBuilder(baseRules.table(), baseRules.family());
    for (var part : parts) {
      part.containers().keySet().forEach(name ->
          containers.get(name).ifPresent(container -> present.container(name, container)));
      part.chains().keySet().forEach(name -> chains.get(name).ifPresent(rules -> present.chain(name, () -> rules)));
      part.elements().forEach((container, entries) -> entries.keySet().forEach(key -> {
        var claims = elements.getOrDefault(container, Map.of()).getOrDefault(key, List.of());
        claims.stream().findFirst().ifPresent(claim -> present.put(container, key, claim.value));
      }));
    }
    return present.build();
  }

  /** Returns the whole table, including the frame. */
  public RuleSet whole() {
    var whole = new RuleSetBuilder(baseRules);
    containers.values.forEach((name, container) -> whole.container(name, container.value));
    chains.values.forEach((name, chain) -> whole.chain(name, () -> chain.value));
    elements.forEach((container, claims) ->
        claims.forEach((key, owners) -> whole.put(container, key, owners.getFirst().value)));
    return whole.build();
  }
}
