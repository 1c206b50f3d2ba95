package dev.keelson.orchestrator.operations.diagnosis.finding;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.admission.webhook.FailedCalls.Outage;
import dev.keelson.orchestrator.cache.entry.Entry;
import dev.keelson.orchestrator.cache.entry.EntryDecoder;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.storage.Stored;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import dev.keelson.orchestrator.types.core.v1.Event;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A cluster from YAML, for tests of checks. Objects need a kind, a name and their namespace, and get no defaults. */
public final class TestFacts implements Source {
  public static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");

  private final EntryDecoder decoder =
      new EntryDecoder(object -> Map.of("involvedObject.uid", Event.of(object).involvedObject().uid()));
  private final Map<String, Entry> objects = new TreeMap<>();
  private final Set<ObjectType<?>> forbidden = new HashSet<>();
  private Optional<Outage> outage = Optional.empty();
  private Instant now = NOW;
  private long revision;

  private TestFacts() {}

  public static TestFacts of(String... documents) {
    return new TestFacts().with(documents);
  }

  /** Adds or replaces objects. A text may hold several, separated by {@code ---}. */
  public TestFacts with(String... documents) {
    Stream.of(documents).flatMap(Pattern.compile("(?m)^---$")::splitAsStream).filter(text -> !text.isBlank())
        .map(text -> ApiObject.of(Yaml.object(text))).forEach(object -> {
          var key = object.kind() + "/" + object.namespace() + "/" + object.name();
          objects.put(key, decoder.decode(new Stored(key, object.json().toString().getBytes(UTF_8), ++revision)));
        });
    return this;
  }

  public TestFacts forbid(ObjectType<?>... types) {
    forbidden.addAll(List.of(types));
    return this;
  }

  /** The last call of each webhook has failed. */
  public TestFacts failedCall(int secondsAgo, String error) {
    outage = Optional.of(new Outage(NOW.minusSeconds(secondsAgo), NOW.minusSeconds(secondsAgo), error));
    return this;
  }

  public TestFacts at(Instant time) {
    now = time;
    return this;
  }

  public Facts facts() {
    return new Facts(this, now);
  }

  public Diagnosis diagnose(List<? extends Check<?>> checks, Scope scope) {
    return new CheckRunner(checks).run(facts(), scope, List.of(), () -> false);
  }

  /** What a user sees for the whole cluster. Fails if a check throws. */
  public List<Finding> findings(List<? extends Check<?>> checks) {
    return complete(checks).findings();
  }

  public int pending(List<? extends Check<?>> checks) {
    return complete(checks).pending();
  }

  private Diagnosis complete(List<? extends Check<?>> checks) {
    var diagnosis = diagnose(checks, Scope.of(""));
    assertEquals(List.of(), diagnosis.failed());
    return diagnosis;
  }

  @Override
  public boolean allows(Source.ReadRequest attempt) {
    return !forbidden.contains(attempt.type());
  }

  @Override
  public boolean isNamespaced(ObjectType<?> type) {
    return objects.keySet().stream().noneMatch(key -> key.startsWith(type.kind() + "//"));
  }

  @Override
  public List<Entry> entries(ObjectType<?> type, String namespace) {
    var prefix = type.kind() + "/" + (namespace.isEmpty() ? "" : namespace + "/");
    return objects.values().stream().filter(entry -> entry.key().startsWith(prefix)).toList();
  }

  @Override
  public Optional<Entry> entry(ObjectType<?> type, String namespace, String name) {
    return Optional.ofNullable(objects.get(type.kind() + "/" + namespace + "/" + name));
  }

  @Override
  public Optional<Outage> outage(Ref configuration, String webhook) {
    return outage;
  }
}
