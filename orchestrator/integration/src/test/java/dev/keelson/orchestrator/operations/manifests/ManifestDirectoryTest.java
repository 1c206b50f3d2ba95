package dev.keelson.orchestrator.operations.manifests;

import static dev.keelson.orchestrator.client.ResourceTypes.CONFIG_MAPS;
import static dev.keelson.orchestrator.operations.manifests.Machine.settle;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.apply.ObjectId;
import dev.keelson.orchestrator.fixture.Patience;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.live.LiveApi;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.object.ObjectKey;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The directories of up to three servers, against one real API server. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ManifestDirectoryTest {
  private final Set<String> members = new HashSet<>();
  private LiveApi api;
  private ApiClient client;
  private Path root;
  private Machine one;
  private Machine two;
  private Machine three;

  @BeforeAll
  void start(@TempDir Path keys) {
    api = LiveApi.start(keys);
    client = api.admin();
  }

  @BeforeEach
  void createMachines(@TempDir Path directory) throws IOException {
    root = directory;
    members.addAll(Set.of("m1", "m2", "m3"));
    one = machine(client, "m1");
    two = machine(client, "m2");
    three = machine(client, "m3");
  }

  @AfterEach
  void clean() {
    var inventories = Reconciler.inventories(client);
    inventories.list().forEach(inventory -> inventories.delete(inventory.name()));
    client.list(CONFIG_MAPS, Selection.of("default")).items().stream().filter(map -> map.at("/data/v").isTextual())
        .forEach(map -> client.delete(CONFIG_MAPS, ObjectKey.of(map), Deletion.defaults()));
  }

  @AfterAll
  void stop() {
    api.close();
  }

  private Machine machine(ApiClient through, String name) throws IOException {
    return new Machine(through, root.resolve(name), name, "token", members);
  }

  /** A manifest with a ConfigMap for each {@code NAME=VALUE}. */
  private static String maps(String... entries) {
    return Stream.of(entries).map(entry -> entry.replaceFirst("(.*)=(.*)",
        "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: $1}\ndata: {v: '$2'}\n")).collect(Collectors.joining());
  }

  private void assertMaps(String... expected) {
    assertEquals(List.of(expected), client.list(CONFIG_MAPS, Selection.of("default")).items().stream()
        .filter(map -> map.at("/data/v").isTextual()).map(map -> Metadata.name(map) + "=" + map.at("/data/v").asText())
        .toList());
  }

  /** Changes whenever the object is written or created again. */
  private String version(String name) {
    return Metadata.resourceVersion(client.get(CONFIG_MAPS, new ObjectKey("default", name)));
  }

  private static void assertContains(String phrase, Object text) {
    assertTrue(text.toString().contains(phrase), text::toString);
  }

  /** A client that first tells {@code before} the method and the arguments of each call. */
  private ApiClient intercepted(BiConsumer<String, String> before) {
    return (ApiClient) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {ApiClient.class},
        (_, method, arguments) -> {
          before.accept(method.getName(), List.of(arguments).toString());
          try {
            return method.invoke(client, arguments);
          } catch (InvocationTargetException failed) {
            throw failed.getCause();
          }
        });
  }

  @Test
  void files_are_applied_updated_and_pruned_after_a_delay() throws IOException {
    one.write("app.yaml", maps("a=1", "b=1"));
    one.pass();
    assertMaps();
    one.pass();
    assertMaps("a=1", "b=1");
    one.write("app.yaml", maps("a=2"));
    one.pass();
    one.pass();
    assertMaps("a=2", "b=1");
    settle(one);
    assertMaps("a=2");
    assertTrue(one.isIdle());
    one.delete("app.yaml");
    settle(one);
    assertMaps();
    assertEquals(List.of(), one.states());
    assertEquals(List.of(), Reconciler.inventories(client).list());
    assertEquals(List.of("app-yaml Normal Applied app.yaml: applied 2 objects",
        "app-yaml Normal Applied app.yaml: applied 1 object",
        "app-yaml Normal Pruned app.yaml: deleted ConfigMap default/b",
        "app-yaml Normal Pruned app.yaml: deleted ConfigMap default/a"), one.events);
  }

  @Test
  void every_form_of_manifest_is_read_and_other_files_are_not() throws IOException {
    one.write("deep/er/a.YML", "\uFEFF" + maps("a=1").replace("\n", "\r\n"));
    one.write("b.json", Yaml.object(maps("b=1")).toPrettyString());
    Files.write(one.directory.resolve("c.yaml"), maps("c=1").getBytes(UTF_16));
    two.write("d.txt", maps("d=1"));
    two.write("more/e.yaml", maps("e=1"));
    Files.createSymbolicLink(one.directory.resolve("d.yaml"), two.directory.resolve("d.txt"));
    Files.createSymbolicLink(one.directory.resolve("linked"), two.directory.resolve("more"));
    for (var other : List.of(".x.yaml", ".x.yaml.swp", "x.yaml~", "#x.yaml#", "x.yaml.bak", ".git/x.yaml", "README")) {
      one.write(other, maps("x=1"));
    }
    settle(one);
    two.write("d.txt", maps("d=2"));
    settle(one);
    assertMaps("a=1", "b=1", "c=1", "d=2", "e=1");
  }

  @Test
  void a_broken_empty_or_rejected_file_prunes_nothing_and_harms_no_other() throws IOException {
    one.write("app.yaml", maps("a=1", "b=1"));
    settle(one);
    for (var bad : List.of("", "# nothing\n", maps("a=1") + "---\nkind: [", maps("a=1") + "dta: {}\n",
        maps("a=1") + "---\n{apiVersion: v1, kind: ConfigMop, metadata: {name: c}}",
        maps("a=1", "b=1").replace("---\n", ""), maps("a=1") + " ".repeat(Limits.FILE_BYTES_MAX))) {
      one.write("app.yaml", bad);
      one.write("good.yaml", maps("g" + bad.length() + "=1"));
      settle(one);
      assertEquals(List.of("app.yaml failed", "good.yaml applied"), one.states());
      assertContains("app-yaml Warning ApplyFailed app.yaml: " + one.message("app.yaml"), one.events);
      assertMaps("a=1", "b=1", "g" + bad.length() + "=1");
    }
  }

  @Test
  void a_file_that_is_still_open_is_not_read() throws IOException {
    one.write("app.yaml", maps("a=1", "b=1"));
    settle(one);
    try (var download = Files.newOutputStream(one.directory.resolve("app.yaml"))) {
      download.write(maps("a=2").getBytes(UTF_8));
      settle(one);
      assertContains("process " + ProcessHandle.current().pid() + " still has", one.message("app.yaml"));
      assertMaps("a=1", "b=1");
    }
    settle(one);
    assertMaps("a=2");
  }

  @Test
  void what_cannot_be_read_or_is_skipped_is_not_pruned() throws IOException {
    one.write("a.yaml", maps("a=1"));
    two.write("more/b.yaml", maps("b=1"));
    Files.createSymbolicLink(one.directory.resolve("linked"), two.directory.resolve("more"));
    settle(one);
    Files.move(two.directory.resolve("more"), root.resolve("away"));
    Files.move(one.directory.resolve("a.yaml"), one.directory.resolve("a.yaml.skip"));
    one.write("new.yaml", maps("new=1"));
    one.write("new.yaml.skip", "");
    Files.createSymbolicLink(one.directory.resolve("loop"), one.directory);
    settle(one);
    assertEquals(List.of("a.yaml skipped", "linked failed", "linked/b.yaml pending", "loop failed", "new.yaml skipped"),
        one.states());
    Files.move(one.directory, root.resolve("gone"));
    settle(one);
    assertContains("does not exist", one.message("."));
    assertMaps("a=1", "b=1");
  }

  @Test
  void what_everyone_may_write_is_refused() throws IOException {
    one.write("a.yaml", maps("a=1"));
    one.write("open/b.yaml", maps("b=1"));
    for (var path : List.of("a.yaml", "open")) {
      Files.setPosixFilePermissions(one.directory.resolve(path), PosixFilePermissions.fromString("rwxrwxrwx"));
    }
    settle(one);
    assertEquals(List.of("a.yaml failed", "open failed"), one.states());
    assertContains("chmod o-w", one.message("open"));
    assertMaps();
  }

  @Test
  void an_object_is_not_pruned_while_its_new_file_is_refused_for_its_mode() throws IOException {
    one.write("old.yaml", maps("a=1", "b=1"));
    settle(one);
    one.write("new.yaml", maps("a=2"));
    Files.setPosixFilePermissions(one.directory.resolve("new.yaml"), PosixFilePermissions.fromString("rw-rw-rw-"));
    one.delete("old.yaml");
    settle(one);
    assertContains("chmod o-w", one.message("new.yaml"));
    assertMaps("a=1");
    Files.setPosixFilePermissions(one.directory.resolve("new.yaml"), PosixFilePermissions.fromString("rw-------"));
    settle(one);
    assertEquals(List.of("new.yaml applied"), one.states());
    assertMaps("a=2");
  }

  @Test
  void objects_survive_a_move_and_a_renaming_even_into_a_broken_file() throws IOException {
    one.write("old.yaml", maps("a=1", "b=1"));
    settle(one);
    var before = version("a") + version("b");
    one.write("old.yaml", maps("a=1"));
    one.pass();
    one.pass();
    one.write("other.yaml", maps("b=1"));
    settle(one);
    one.delete("old.yaml");
    one.write("new.yaml", maps("a=1") + "[");
    settle(one);
    assertContains("may have moved to new.yaml", one.message("old.yaml"));
    one.write("new.yaml", maps("a=1"));
    settle(one);
    assertEquals(List.of("new.yaml applied", "other.yaml applied"), one.states());
    assertEquals(before, version("a") + version("b"));
  }

  @Test
  void an_object_is_not_pruned_while_the_inventory_of_its_new_file_cannot_be_written() throws IOException {
    var server = machine(intercepted((method, arguments) -> {
      if (method.equals("patch") && arguments.contains("keelson-manifest-new")) {
        throw new Unreachable("timeout", new IOException("timeout"));
      }
    }), "m1");
    server.write("old.yaml", maps("a=1"));
    settle(server);
    Files.move(server.directory.resolve("old.yaml"), server.directory.resolve("new.yaml"));
    settle(server);
    assertEquals(List.of("new.yaml failed", "old.yaml failed"), server.states());
    assertMaps("a=1");
  }

  @Test
  void a_move_out_of_the_group_extensions_is_not_a_removal() {
    assertEquals(ObjectId.of(Yaml.object("{apiVersion: apps/v1, kind: Deployment, metadata: {name: a}}")),
        ObjectId.of(Yaml.object("{apiVersion: extensions/v1beta1, kind: Deployment, metadata: {name: a}}")));
  }

  @Test
  void crds_and_namespaces_come_first_across_files_and_outlive_their_file() throws IOException {
    one.write("a.yaml", """
        {apiVersion: example.com/v1, kind: Widget, metadata: {name: w, namespace: shop}}
        ---
        {apiVersion: example.com/v1, kind: Gadget, metadata: {name: g, annotations: {keelson.dev/optional: 'true'}}}
        ---
        {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: 'a b:c?', namespace: stray}}
        """);
    one.write("z.yaml", """
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: data, namespace: shop}
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
        ---
        {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
        ---
        {apiVersion: v1, kind: Namespace, metadata: {name: scratch, annotations: {keelson.dev/prune: 'true'}}}
        ---
        {apiVersion: v1, kind: Secret, metadata: {name: s, namespace: shop, annotations: {keelson.dev/prune: 'false'}}}
        ---
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: widgets.example.com}
        spec: {group: example.com, scope: Namespaced, names: {plural: widgets, kind: Widget},
          versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}
        """);
    one.pass();
    var patience = new Patience();
    do {
      one.pass();
    } while (one.message("a.yaml").contains("does not serve this kind") && patience.lasts());
    assertEquals("applied 2 objects; left out, because their kinds are not served: Gadget g", one.message("a.yaml"));
    assertFalse(one.events.toString().contains("Warning"), one.events::toString);
    one.delete("a.yaml");
    one.delete("z.yaml");
    settle(one);
    assertContains("deleted ClusterRole a b:c?, Widget shop/w", one.events);
    assertContains("deleted Namespace scratch", one.events);
    assertContains("kept PersistentVolumeClaim shop/data, Secret shop/s, CustomResourceDefinition widgets.example.com,"
        + " Namespace shop:", one.events);
    assertEquals(List.of(),
        client.list(new ResourceType("example.com", "v1", "widgets", "Widget"), Selection.ALL).items());
    assertFalse(Metadata.isDeleting(client.get(ResourceTypes.NAMESPACES, ObjectKey.of("shop"))));
  }

  @Test
  void someone_elses_object_is_neither_overridden_nor_pruned_until_it_is_handed_over() throws IOException {
    client.create(CONFIG_MAPS, "default", Yaml.object(maps("same=1")));
    client.create(CONFIG_MAPS, "default", Yaml.object(maps("other=1")));
    one.write("app.yaml", maps("same=1", "other=2"));
    settle(one);
    assertContains("give it the label keelson.dev/manifest=true", one.message("app.yaml"));
    assertMaps("other=1", "same=1");
    client.patch(CONFIG_MAPS, new ObjectKey("default", "other"),
        Patch.merge(Yaml.object("metadata: {labels: {keelson.dev/manifest: 'true'}}")));
    one.pass();
    assertMaps("other=2", "same=1");
    one.delete("app.yaml");
    settle(one);
    assertMaps("same=1");
  }

  @Test
  void an_edited_inventory_deletes_nothing_that_no_manifest_has_created() throws IOException {
    client.create(CONFIG_MAPS, "default", Yaml.object(maps("theirs=1")));
    one.write("app.yaml", maps("a=1"));
    settle(one);
    var inventories = Reconciler.inventories(client);
    var copy = FileInventory.of(inventories.list().getFirst());
    var objects = new HashMap<>(copy.objects());
    objects.replaceAll((_, _) -> FileInventory.PRUNING);
    objects.put(new ObjectId("", "ConfigMap", "default", "theirs"), FileInventory.PRUNING);
    inventories.write(copy.with(0, objects).inventory());
    settle(one);
    assertContains("kept ConfigMap default/theirs", one.events);
    assertMaps("a=1", "theirs=1");
  }

  @Test
  void no_message_has_the_value_of_a_secret() throws IOException {
    for (var body : List.of("stringData: {p: 987654321}", "data: {p: '987654321?'}", "data: '987654321'",
        "stringData: {p: ['987654321']}", "stringData: {'p 987654321': a}", "stringData: {p: *987654321}",
        "type: kubernetes.io/dockerconfigjson\nstringData: {.dockerconfigjson: '987654321x'}")) {
      one.write("s.yaml", "apiVersion: v1\nkind: Secret\nmetadata: {name: s}\n" + body);
      settle(one);
      assertEquals(List.of("s.yaml failed"), one.states(), body);
    }
    assertFalse(one.events.toString().contains("987654321"), one.events::toString);
  }

  @Test
  void an_object_is_pruned_when_the_last_server_has_dropped_it() throws IOException {
    one.write("only.yaml", maps("only=1"));
    for (var server : List.of(one, two, three)) {
      server.write("all.yaml", maps("a=1"));
    }
    settle(one, two, three);
    one.delete("all.yaml");
    two.delete("all.yaml");
    settle(one, two);
    assertMaps("a=1", "only=1");
    assertContains("kept the objects that the file still has on m3", one.events);
    three.delete("all.yaml");
    settle(machine(client, "m3"));
    assertMaps("only=1");
  }

  @Test
  void the_newest_copy_applies_and_the_difference_is_reported() throws IOException {
    two.write("app.yaml", maps("a=old", "b=1"));
    one.write("app.yaml", maps("a=new"));
    three.write("third.yaml", maps("b=2"));
    settle(one, two, three);
    var before = version("a") + version("b");
    two = machine(client, "m2");
    settle(two, one, three);
    assertEquals(before, version("a") + version("b"));
    assertMaps("a=new", "b=2");
    assertEquals("the file differs between m1 and m2; where they disagree, the newer one on m1 applies",
        one.message("app.yaml"));
    assertEquals(List.of("app.yaml conflict"), two.states());

    two.write("app.yaml", maps("a=new"));
    two.write("second.yaml", maps("b=3"));
    settle(one, two, three);
    assertEquals(List.of("app.yaml applied"), one.states());
    assertContains("the newer file second.yaml on m2", three.message("third.yaml"));
    two.delete("second.yaml");
    settle(one, two, three);
    assertMaps("a=new", "b=2");
  }

  @Test
  void a_late_write_or_deletion_by_another_server_is_repaired() throws IOException {
    one.write("app.yaml", maps("a=old"));
    two.write("app.yaml", maps("a=new"));
    var overtaken = new AtomicInteger();
    var slow = machine(intercepted((method, arguments) -> {
      if (method.matches("patch|deleteIfExists") && arguments.startsWith("[configmaps")) {
        overtaken.incrementAndGet();
        settle(two);
      }
    }), "m1");
    slow.pass();
    assertMaps("a=old");
    two.pass();
    assertMaps("a=new");

    two.delete("app.yaml");
    settle(two);
    slow.delete("app.yaml");
    two.write("app.yaml", maps("a=again"));
    settle(slow);
    assertMaps();
    two.pass();
    assertMaps("a=again");
    assertEquals(2, overtaken.get());
  }

  @Test
  void the_files_of_a_removed_or_reinstalled_server_are_kept_and_reported() throws IOException {
    one.write("shared.yaml", maps("shared=1"));
    three.write("shared.yaml", maps("shared=1"));
    two.write("two.yaml", maps("two=1"));
    three.write("three.yaml", maps("three=1"));
    settle(one, two, three);
    members.remove("m3");
    var reinstalled = new Machine(client, root.resolve("empty"), "m2", "another token", members);
    settle(one, reinstalled);
    assertEquals(List.of("three.yaml orphaned", "two.yaml orphaned"), reinstalled.states());
    one.delete("shared.yaml");
    reinstalled.write("two.yaml", maps("two=2"));
    settle(reinstalled, one);
    assertMaps("three=1", "two=2");
    assertEquals(List.of("three.yaml orphaned"), one.states());
  }

  @Test
  void the_watcher_starts_nothing_for_an_empty_directory_and_prunes_what_was_deleted_while_it_was_down()
      throws IOException {
    var calls = new AtomicInteger();
    var isStarted = new AtomicBoolean();
    var seconds = new AtomicInteger();
    Files.createDirectory(root.resolve("member"));
    var server = new ManifestServer(root, "m1", "m1", () -> members, () -> {
      isStarted.set(true);
      return intercepted((_, _) -> calls.incrementAndGet());
    }, () -> Instant.ofEpochSecond(seconds.get()), new SplittableRandom(1));
    var report = JsonNodeFactory.instance.objectNode();
    try (var watcher = new ManifestWatcher(server)) {
      watcher.scan();
      assertFalse(isStarted.get());
      assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(server.directory())));
      Files.writeString(server.directory().resolve("app.yaml"), maps("a=1"));
      watcher.scan();
      watcher.scan();
      watcher.addTo(report);
    }
    assertEquals(Yaml.object("manifests: [{file: app.yaml, state: applied, message: applied 1 object}]"), report);
    Files.delete(server.directory().resolve("app.yaml"));
    Files.delete(server.directory());
    try (var watcher = new ManifestWatcher(server)) {
      Runnable wait = () -> Stream.generate(seconds::incrementAndGet).limit(10).forEach(_ -> watcher.scan());
      wait.run();
      assertMaps("a=1");
      Files.createDirectory(server.directory());
      wait.run();
      assertMaps();
      assertFalse(Files.exists(server.tokenFile()));
      // Events and the informer may still make a few calls.
      int before = calls.get();
      Stream.generate(seconds::incrementAndGet).limit(200).forEach(_ -> watcher.scan());
      assertTrue(calls.get() - before < 20, () -> calls.get() - before + " calls at rest");
    }
  }
}
