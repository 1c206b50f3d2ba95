package dev.keelson.orchestrator.pod;

import dev.keelson.orchestrator.value.Quantity;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Quantities of resources (core's ResourceList), sorted by name. */
public record Amounts(Map<String, Quantity> byName) {
  public static final Amounts NONE = new Amounts(Map.of());

  public Amounts {
    byName = Collections.unmodifiableMap(new TreeMap<>(byName));
  }

  /** Parses the quantities of a view once. They must have been validated. */
  public static Amounts of(Map<String, Quantity> list) {
    return list.isEmpty() ? NONE : new Amounts(list);
  }

  public Optional<Quantity> find(String name) {
    return Optional.ofNullable(byName.get(name));
  }

  /** Returns zero for an absent resource. */
  public Quantity get(String name) {
    return byName.getOrDefault(name, Quantity.ZERO);
  }

  public boolean isPositive(String name) {
    return get(name).amount().signum() > 0;
  }

  /** Leaves out zeros: a request of zero reserves nothing, and a limit of zero is no limit. */
  public Amounts positive() {
    return filter(entry -> isPositive(entry.getKey()));
  }

  public Set<String> names() {
    return byName.keySet();
  }

  public boolean isEmpty() {
    return byName.isEmpty();
  }

  public Amounts plus(Amounts other) {
    return merge(other, Quantity::plus);
  }

  /** Returns the maximum for each resource. */
  public Amounts max(Amounts other) {
    return merge(other, (one, two) -> one.compareTo(two) >= 0 ? one : two);
  }

  /** Returns the minimum for each resource. */
  public Amounts min(Amounts other) {
    return merge(other, (one, two) -> one.compareTo(two) <= 0 ? one : two);
  }

  /** The union of both; where both have a resource, this one's quantity wins. */
  public Amounts withDefaults(Amounts others) {
    return others.merge(this, (_, own) -> own);
  }

  /** Returns by how much each resource exceeds the other's amount, or zero if it does not. */
  public Amounts excess(Amounts other) {
    var more = new TreeMap<String, Quantity>();
    byName.forEach((name, amount) -> {
      var rest = amount.minus(other.get(name));
      more.put(name, rest.amount().signum() < 0 ? Quantity.ZERO : rest);
    });
    return new Amounts(more);
  }

  public Amounts only(Collection<String> names) {
    return filter(entry -> names.contains(entry.getKey()));
  }

  public Amounts filter(Predicate<Map.Entry<String, Quantity>> wanted) {
    return new Amounts(byName.entrySet().stream().filter(wanted)
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
  }

  /** Formats the amounts as in kube-apiserver's errors: {@code cpu=1,pods=3}. */
  public String text() {
    return byName.entrySet().stream().map(entry -> entry.getKey() + "=" + entry.getValue().text())
        .collect(Collectors.joining(","));
  }

  private Amounts merge(Amounts other, BinaryOperator<Quantity> combiner) {
    var merged = new TreeMap<>(byName);
    other.byName.forEach((name, amount) -> merged.merge(name, amount, combiner));
    return new Amounts(merged);
  }
}
