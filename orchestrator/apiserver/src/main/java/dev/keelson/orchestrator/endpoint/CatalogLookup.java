package dev.keelson.orchestrator.endpoint;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.VersionConverter;
import dev.keelson.orchestrator.cache.entry.Entry;
import dev.keelson.orchestrator.cache.query.ListQuery;
import dev.keelson.orchestrator.cache.query.ReadPoint;
import dev.keelson.orchestrator.cache.query.Selection;
import dev.keelson.orchestrator.endpoint.served.ServedVersion;
import dev.keelson.orchestrator.registry.StoredObjects;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Reads other objects for admission plugins, from the watch caches and the store. Thread-safe. */
public final class CatalogLookup implements Lookup {
  /** The attempts after conflicts on one status. kube-apiserver's quota gives up sooner, which fails requests. */
  private static final int TRIES_MAX = 20;

  private final ResourceCatalog catalog;

  public CatalogLookup(ResourceCatalog catalog) {
    this.catalog = catalog;
  }

  @Override
  public Optional<ObjectNode> find(String group, String plural, String namespace, String name) {
    return entry(group, plural, namespace, name).map(Entry::tree);
  }

  @Override
  public Optional<ObjectNode> view(String group, String plural, String namespace, String name) {
    return entry(group, plural, namespace, name).map(Entry::shared);
  }

  @Override
  public List<ObjectNode> views(String group, String plural, String namespace) {
    return entries(served(group, plural), namespace).stream().map(Entry::shared).toList();
  }

  /** Returns the stored version of a resource; empty if there is none. */
  public Optional<Resource> resource(String group, String plural) {
    return catalog.stored(group, plural).map(ServedVersion::stored);
  }

  /** Returns the stored resources whose caches are filled. */
  public List<Resource> cachedResources() {
    return catalog.registry().stored().stream().flatMap(each -> catalog.stored(each.group(), each.plural()).stream())
        .filter(served -> served.cache().isFilled()).map(ServedVersion::stored).toList();
  }

  /** Like {@link #find}, but without parsing the object. */
  public Optional<Entry> entry(String group, String plural, String namespace, String name) {
    var served = served(group, plural);
    return served.cache().get(StoredObjects.key(served.stored(), namespace, name), new ReadPoint.Any());
  }

  @Override
  public Optional<ObjectNode> read(String group, String plural, String namespace, String name) {
    return served(group, plural).objects().find(namespace, name);
  }

  @Override
  public List<ObjectNode> list(String group, String plural, String namespace) {
    var objects = new ArrayList<ObjectNode>();
    entries(served(group, plural), namespace).forEach(entry -> objects.add(entry.tree()));
    return objects;
  }

  /** Like {@link #list}, but without parsing the objects. Empty if the resource is not stored. */
  public Optional<List<Entry>> entries(String group, String plural, String namespace) {
    return catalog.stored(group, plural).map(served -> entries(served, namespace));
  }

  private static List<Entry> entries(ServedVersion served, String namespace) {
    var prefix = StoredObjects.prefix(served.stored()) + (namespace.isEmpty() ? "" : namespace + "/");
    var entries = new ArrayList<Entry>();
    served.cache().list(ListQuery.whole(new ReadPoint.Any()), Selection.all(prefix)).items().forEach(entries::add);
    return entries;
  }

  @Override
  public Optional<String> plural(String group, String kind) {
    return catalog.registry().stored().stream()
        .filter(resource -> resource.group().equals(group) && resource.kind().equals(kind))
        .map(Resource::plural).findFirst();
  }

  @Override
  public boolean isClusterScoped(String group, String plural) {
    return catalog.stored(group, plural).filter(served -> !served.stored().namespaced()).isPresent();
  }

  /** Lists all objects of a type, with every write that was acknowledged before this call. */
  public <T extends ApiObject> List<T> all(ObjectType<T> type) {
    var served = served(type.group(), type.plural());
    var objects = new ArrayList<T>();
    served.cache().list(ListQuery.whole(new ReadPoint.Latest()), Selection.all(StoredObjects.prefix(served.stored())))
        .items().forEach(entry -> objects.add(type.view(entry.tree())));
    return objects;
  }

  @Override
  public void updateStatus(
      String group, String plural, String namespace, String name, UnaryOperator<ObjectNode> change) {
    var objects = served(group, plural).objects();
    for (int tried = 0; tried < TRIES_MAX; tried++) {
      var old = objects.find(namespace, name).orElseThrow(() -> Refusals.notFound(group, plural, name));
      var changed = change.apply(old.deepCopy());
      if (changed.equals(old) || objects.replace(changed, old).isPresent()) {
        return;
      }
    }
    throw Refusals.modified(group, plural, name);
  }

  @Override
  public VersionConverter converter() {
    return catalog;
  }

  private ServedVersion served(String group, String plural) {
    return catalog.stored(group, plural)
        .orElseThrow(() -> new IllegalArgumentException(plural + "." + group + " is not stored"));
  }
}
