package dev.keelson.orchestrator.resource;

import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.schema.Schema;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** All resources that the server knows at one moment. Immutable. */
public final class Registry {
  private final List<Resource> builtIn;
  private final RuntimeConfig config;
  private final List<Resource> custom;

  private final SequencedMap<GroupVersion, Map<String, Resource>> byVersion = new LinkedHashMap<>();

  private final SequencedMap<String, Resource> byStorePath = new LinkedHashMap<>();

  /** Precomputed, because admission looks them up on each write, once per webhook. */
  private final Map<String, List<Resource>> servedByStorePath;
  private final Map<String, Map<String, Resource>> storedByGroup = new HashMap<>();

  /** Built on first use, because a chart may replace the registry once for each of its CRDs. */
  private @Nullable Registry listed;

  private Registry(List<Resource> builtIn, RuntimeConfig config, List<Resource> custom) {
    this.builtIn = builtIn;
    this.config = config;
    this.custom = List.copyOf(custom);
    for (var resource : builtIn) {
      if (resource.isStored()) {
        byStorePath.putIfAbsent(resource.place().path(), resource);
      }
      if (config.serves(resource)) {
        serve(resource);
      }
    }
    for (var resource : custom) {
      if (resource.custom().filter(CrdVersion::isStorage).isPresent()) {
        byStorePath.put(resource.place().path(), resource);
      }
      if (resource.custom().filter(CrdVersion::isServed).isPresent()) {
        serve(resource);
      }
    }
    byStorePath.values().forEach(stored ->
        storedByGroup.computeIfAbsent(stored.group(), _ -> new HashMap<>()).putIfAbsent(stored.plural(), stored));
    this.servedByStorePath = byVersion.values().stream().flatMap(resources -> resources.values().stream())
        .collect(Collectors.groupingBy(resource -> resource.place().path(), Collectors.toUnmodifiableList()));
  }

  /** Built-in resources cannot be replaced. */
  private void serve(Resource resource) {
    byVersion.computeIfAbsent(resource.version(), _ -> new LinkedHashMap<>()).putIfAbsent(resource.plural(), resource);
  }

  /** Returns the built-in resources. One that {@code config} disables is not served, but still stored. */
  public static Registry builtIn(Schema schema, RuntimeConfig config) {
    return new Registry(new ResourceTable(schema, config.release()).read(), config, List.of());
  }

  /**
   * Returns a registry with the same built-in resources and these custom ones.
   *
   * @param custom all versions, including those that are not served, in order of preference
   */
  public Registry withCustom(List<Resource> custom) {
    return new Registry(builtIn, config, custom);
  }

  /** Returns the resources that discovery shows to most clients, possibly without versions that Kubernetes removed. */
  public synchronized Registry listed() {
    if (listed == null) {
      var current = builtIn.stream().filter(resource -> !resource.has(Trait.ALIAS)).toList();
      listed = listsAll() ? this : new Registry(current, config.listingRemoved(true), custom);
    }
    return listed;
  }

  public boolean listsAll() {
    return config.listsRemoved();
  }

  /** The release of Kubernetes whose API this is. */
  public Release release() {
    return config.release();
  }

  public Optional<Resource> find(GroupVersion version, String plural) {
    return Optional.ofNullable(byVersion.getOrDefault(version, Map.of()).get(plural));
  }

  public Optional<Resource> findKind(GroupVersion version, String kind) {
    return of(version).stream().filter(resource -> resource.kind().equals(kind)).findFirst();
  }

  /** Versions in the order of preference, group by group. */
  public List<GroupVersion> versions() {
    return List.copyOf(byVersion.sequencedKeySet());
  }

  /** The versions of a group, the preferred one first; empty for an unknown group. */
  public List<GroupVersion> versions(String group) {
    return byVersion.sequencedKeySet().stream().filter(version -> version.group().equals(group)).toList();
  }

  /** Returns the groups in order of preference, without the core group. */
  public List<String> groups() {
    return byVersion.sequencedKeySet().stream().map(GroupVersion::group).filter(group -> !group.isEmpty()).distinct()
        .toList();
  }

  public boolean serves(GroupVersion version) {
    return byVersion.containsKey(version);
  }

  public List<Resource> of(GroupVersion version) {
    return List.copyOf(byVersion.getOrDefault(version, Map.of()).values());
  }

  public Stream<Resource> all() {
    return byVersion.values().stream().flatMap(resources -> resources.values().stream());
  }

  /** Returns all served versions of the objects at a path in the store, in order of preference. */
  public List<Resource> servedAt(String path) {
    return servedByStorePath.getOrDefault(path, List.of());
  }

  /** Returns the storage version of a resource. */
  public Resource stored(Resource resource) {
    return byStorePath.getOrDefault(resource.place().path(), resource);
  }

  public Optional<Resource> stored(String group, String plural) {
    return Optional.ofNullable(storedByGroup.getOrDefault(group, Map.of()).get(plural));
  }

  /** Returns the storage version of every stored resource. */
  public Collection<Resource> stored() {
    return byStorePath.values();
  }
}
