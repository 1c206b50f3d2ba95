package dev.keelson.orchestrator.encryption;

import static dev.keelson.orchestrator.encryption.Configs.IDENTITY;
import static dev.keelson.orchestrator.encryption.Configs.key;
import static dev.keelson.orchestrator.encryption.Configs.rule;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.history.HistoryRewrite;
import dev.keelson.orchestrator.history.RecordedObjects;
import dev.keelson.orchestrator.registry.StoredObjects;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.storage.MemoryStore;
import dev.keelson.orchestrator.storage.ObjectStore;
import dev.keelson.orchestrator.storage.PageQuery;
import dev.keelson.orchestrator.storage.PageResult;
import dev.keelson.orchestrator.storage.StoreChange;
import dev.keelson.orchestrator.storage.Stored;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The providers, on a store without an API server. */
final class EncryptionTest {
  private static final String SECRETS = "/registry/secrets/";
  private static final String KEY = SECRETS + "default/a";
  private static final String VALUE = "{\"metadata\":{},\"data\":\"hunter2\"}";

  private final MemoryStore raw = new MemoryStore(true);
  private final AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
  private final Encryption encryption = new Encryption(raw, now::get);
  private final ObjectStore store = encryption.store();

  @TempDir
  private Path directory;

  @AfterEach
  void close() {
    encryption.close();
  }

  private static Stream<List<String>> recordedValues() throws IOException {
    try (var file = requireNonNull(EncryptionTest.class.getResourceAsStream("kube-apiserver-1.34.tsv"))) {
      return new String(file.readAllBytes(), UTF_8).lines().filter(line -> !line.startsWith("#"))
          .map(line -> List.of(line.split("\t")));
    }
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("recordedValues")
  void what_kube_apiserver_has_written_is_read(List<String> row) throws IOException {
    try (var _ = new FakeKms(socket())) {
      encryption.use(Configs.of(rule("'*.*'", key("aescbc", "k", 'a'), key("aesgcm", "k", 'b'),
          key("secretbox", "k", 'c'), Configs.kms(socket()), IDENTITY)));
      raw.put(row.getFirst(), Base64.getDecoder().decode(row.getLast()));
      assertEquals("hunter2", StoredObjects.tree(read(row.getFirst())).at("/metadata/annotations/password").asText());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"aescbc", "aesgcm", "secretbox"})
  void only_the_right_key_reads_a_value(String algorithm) throws IOException {
    use(key(algorithm, "k", 'a'));
    for (int i = 0; i < 1_000; i++) { // enough for a wrong AES-CBC key to produce valid padding
      write(KEY + i);
    }
    assertTrue(stored(KEY + 0).startsWith("k8s:enc:" + algorithm + ":v1:k:") && !stored(KEY + 0).contains("hunter2"));
    assertEquals(VALUE, new String(read(KEY + 0).value(), UTF_8));

    use(key(algorithm, "k", 'b'));
    int refused = 0;
    for (int i = 0; i < 1_000; i++) {
      try {
        read(KEY + i);
      } catch (Refusal refusal) {
        refused += refusal.text().contains("does not decrypt it") ? 1 : 0;
      }
    }
    assertTrue(refused >= 999, "refused: " + refused); // one in 17 million passes for AES-CBC
    use(key(algorithm, "other", 'a'));
    assertEquals(Optional.of(KEY + "0 is encrypted with the " + algorithm + " key \"k\", which keys.yaml does not list"
        + " for secrets: add it from another server or a backup"), encryption.missingKey());
  }

  @Test
  void one_damaged_value_fails_its_reads_but_not_the_start() throws IOException {
    use(key("aesgcm", "k", 'a'));
    write(KEY);
    raw.put(SECRETS + "a/moved", raw.get(KEY).object().orElseThrow().value());
    assertEquals(Optional.empty(), encryption.missingKey());
    assertThrows(Refusal.class, () -> store.page(PageQuery.first(SECRETS, 0)));
  }

  @Test
  void a_kms_outage_postpones_the_rewrite_of_the_history_and_leaves_a_known_gap() throws IOException {
    try (var kms = new FakeKms(socket())) {
      use(Configs.kms(socket()));
      var objects = new RecordedObjects(store, RecordedObjects.USUAL);
      var secrets = objects.of("secrets");
      secrets.remove(secrets.create(RecordedObjects.object("a", "first")));
      var second = secrets.create(RecordedObjects.object("b", "second"));
      kms.isBroken = true;
      now.updateAndGet(time -> time.plus(Duration.ofDays(2))); // the seed leaves the cache
      assertTrue(secrets.remove(second).isPresent());
      assertTrue(objects.incompleteBefore().isAfter(Instant.EPOCH));

      encryption.use(Configs.of(rule("secrets", key("aesgcm", "new", 'a'), Configs.kms(socket()))));
      assertThrows(Refusal.class, () -> HistoryRewrite.rewriteAll(store));
      kms.isBroken = false;
      HistoryRewrite.rewriteAll(store);
      use(key("aesgcm", "new", 'a'));
      assertEquals(List.of("first"), objects.replacedValues());
    }
  }

  @Test
  void history_whose_key_was_removed_counts_as_compacted() throws Exception {
    use(key("aesgcm", "old", 'a'));
    long first = write(KEY);
    use(key("aesgcm", "new", 'b'));
    var query = new PageQuery(SECRETS, SECRETS, 0, first);
    assertThrows(Refusal.class, () -> store.page(query));

    store.replace(KEY, VALUE.getBytes(UTF_8), first);
    assertEquals(new PageResult.Compacted(), store.page(query));
    try (var watch = store.watch(SECRETS, first)) {
      assertInstanceOf(StoreChange.Compacted.class, watch.next(Duration.ofMinutes(1)).orElseThrow());
    }
  }

  @Test
  void a_reload_that_is_wrong_or_drops_a_key_in_use_changes_nothing() throws IOException {
    var old = key("aescbc", "old", 'a');
    var next = key("aesgcm", "new", 'b');
    var file = directory.resolve("keys.yaml");
    var reload = new ConfigReload(file, encryption, _ -> {});
    use(old);
    write(KEY);
    for (var text : List.of("", "resources: [", Configs.text(rule("secrets", next)))) {
      Files.writeString(file, text);
      assertFalse(reload.reload());
      assertFalse(read(KEY).isStale());
    }
    Files.writeString(file, Configs.text(rule("secrets", next, old)));
    assertTrue(reload.reload());
    assertTrue(read(KEY).isStale());
  }

  @Test
  void kms_is_called_once_for_each_seed_and_a_new_key_id_makes_values_stale() throws IOException {
    try (var kms = new FakeKms(socket())) {
      use(Configs.kms(socket()));
      write(KEY);
      write(KEY + 2);
      assertTrue(stored(KEY).startsWith("k8s:enc:kms:v2:vault:") && !stored(KEY).contains("hunter2"));
      assertFalse(read(KEY).isStale());

      kms.keyId = "second";
      assertTrue(isHealthyAfter(Duration.ofMinutes(1)));
      write(KEY + 3);
      assertTrue(read(KEY).isStale());
      assertFalse(read(KEY + 3).isStale());
      assertEquals(List.of(2, 0), List.of(kms.encryptions.get(), kms.decryptions.get()));

      use(IDENTITY); // forgets the seeds, like a restart
      use(Configs.kms(socket()));
      assertEquals(3, ((PageResult.Page) store.page(PageQuery.first(SECRETS, 0))).objects().size());
      assertEquals(2, kms.decryptions.get());
    }
  }

  @Test
  void without_its_plugin_kms_writes_for_three_minutes_and_reads_what_is_cached() throws IOException {
    try (var kms = new FakeKms(socket())) {
      use(Configs.kms(socket()));
      kms.isBroken = true;
      assertFalse(isHealthyAfter(Duration.ofMinutes(2)));
      write(KEY);
      assertFalse(isHealthyAfter(Duration.ofMinutes(2)));
      assertTrue(assertThrows(Refusal.class, () -> write(KEY + 2)).text().contains("the vault is sealed"));
      assertEquals(VALUE, new String(read(KEY).value(), UTF_8));

      kms.isBroken = false;
      assertTrue(isHealthyAfter(Duration.ofSeconds(5)));
      write(KEY + 2);
    }
  }

  private boolean isHealthyAfter(Duration time) {
    now.updateAndGet(before -> before.plus(time));
    return requireNonNull(store.checks().get("kms-providers")).getAsBoolean();
  }

  private Path socket() {
    return directory.resolve("kms.sock");
  }

  private void use(String... providers) throws IOException {
    encryption.use(Configs.of(rule("secrets", providers)));
  }

  private long write(String key) {
    return store.create(key, VALUE.getBytes(UTF_8)).orElseThrow();
  }

  private Stored read(String key) {
    return store.get(key).object().orElseThrow();
  }

  private String stored(String key) {
    return new String(raw.get(key).object().orElseThrow().value(), ISO_8859_1);
  }
}
