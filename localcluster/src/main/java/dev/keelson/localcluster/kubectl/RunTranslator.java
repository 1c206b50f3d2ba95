package dev.keelson.localcluster.kubectl;

import static dev.keelson.localcluster.kubectl.Translation.currentForm;
import static dev.keelson.localcluster.kubectl.Translation.join;

import dev.keelson.base.UserError;
import dev.keelson.localcluster.kubectl.Arguments.Flag;
import dev.keelson.localcluster.kubectl.Generator.Kind;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Translates {@code kubectl run}. A Pod is left to the real {@code run}; other kinds go to {@code create -f -}. */
record RunTranslator(Arguments line, RunObjects objects) {
  /** Flags that current versions reject, and that select the kind. */
  private static final Set<String> KIND_FLAGS = Set.of("generator", "replicas", "schedule");
  /** Flags that current versions reject or ignore, and that set a field. */
  private static final Set<String> FIELD_FLAGS = Set.of("hostport", "limits", "record", "requests", "serviceaccount");
  private static final Set<String> OUTPUT_FLAGS =
      Set.of("output", "template", "allow-missing-template-keys", "show-managed-fields");
  /** Flags that {@code kubectl create KIND} does not have. */
  private static final List<String> ONLY_IN_MANIFESTS = List.of("annotations", "env", "hostport", "image-pull-policy",
      "labels", "limits", "overrides", "privileged", "requests", "serviceaccount");

  static Translation translate(Arguments line) {
    var words = join(line.operands().stream().skip(1).map(Arguments.Operand::word).toList(),
        line.rest().orElse(List.of()));
    var incomplete = line.flags().stream().filter(Flag::lacksValue).findFirst();
    if (incomplete.isPresent()) {
      throw new UserError(incomplete.get().word() + " needs a value: add one");
    }
    if (line.operands().size() < 2 || line.value("image").isEmpty()) {
      throw new UserError("run needs a name and an image, as in \"kubectl run web --image=nginx\"");
    }
    var generator = Generator.of(line);
    var run = new RunTranslator(line,
        new RunObjects(line, generator, words.getFirst(), words.subList(1, words.size())));
    return generator.kind() == Kind.POD ? run.pod() : run.workload();
  }

  private Translation pod() {
    boolean setsFields = FIELD_FLAGS.stream().anyMatch(line::has);
    if (!setsFields && KIND_FLAGS.stream().noneMatch(line::has) && !hasOldDryRun()) {
      return Translation.unchanged(line);
    }
    Predicate<Flag> kept = flag -> !KIND_FLAGS.contains(flag.name()) && !FIELD_FLAGS.contains(flag.name())
        && !flag.name().equals("dry-run") && !(setsFields && flag.name().equals("overrides"));
    var head = List.of("run", objects.name());
    var tail = join(dryRun(), setsFields ? List.of("--overrides=" + podOverrides()) : List.of(), command());
    return new Translation(join(head, line.words(kept), tail), Optional.empty(),
        List.of(currentForm(join(head, line.redacted(kept), tail))));
  }

  /** A merge patch replaces a list, so it has to contain the whole container. */
  private String podOverrides() {
    var pod = objects.workload().retain("apiVersion", "metadata", "spec");
    Pod.of(pod).editMetadata().removeCreationTimestamp();
    return pod.toString();
  }

  private Translation workload() {
    var manifest = objects.workload() + (line.isOn("expose") ? "\n" + objects.service() : "");
    // Unknown flags are passed on too, so that kubectl reports them.
    Predicate<Flag> passed = flag -> !RunObjects.FLAGS.contains(flag.name()) && !flag.name().equals("dry-run");
    // "create --dry-run" would add the namespace to the output, and tutorials add their own line for it.
    boolean onlyPrints = dryRun().equals(List.of("--dry-run=client")) && line.has("output") && !line.isOn("expose")
        && line.flags().stream().filter(passed).allMatch(flag -> flag.isGlobal() || OUTPUT_FLAGS.contains(flag.name()));
    var verb = onlyPrints ? List.of("patch", "--local", "--type=merge", "--patch={}", "--filename=-")
        : join(List.of("create", "--filename=-"), dryRun());
    return new Translation(join(verb, line.words(passed)), Optional.of(manifest), notes(line.redacted(passed)));
  }

  private List<String> notes(List<String> passed) {
    var kind = objects.generator().kind();
    var created = kind == Kind.REPLICATION_CONTROLLER ? Kind.DEPLOYMENT : kind;
    var noun = created.kindName.toLowerCase(Locale.ROOT);
    var flags = new ArrayList<>(Stream.of("image", "port", "replicas", "schedule")
        .filter(flag -> kind.hasReplicas() || flag.equals("image") || flag.equals("schedule"))
        .flatMap(flag -> line.value(flag).map(value -> "--" + flag + "=" + value).stream()).toList());
    if (kind == Kind.CRON_JOB && line.has("restart")) {
      flags.add("--restart=" + objects.generator().restartPolicy(line));
    }
    var notes = new ArrayList<String>();
    notes.add(currentForm(join(List.of("create", noun, objects.name()), flags, passed, dryRun(), command())));
    if (kind.hasReplicas()) {
      notes.add("That labels the pods app=" + objects.name() + ", and names the container after the image."
          + " \"kubectl run\" now creates only a Pod; here, add --restart=Never for one.");
    }
    var lost = Stream.concat(ONLY_IN_MANIFESTS.stream(), kind.hasReplicas() ? Stream.of() : Stream.of("port"))
        .filter(line::has).map(flag -> "--" + flag).toList();
    if (!lost.isEmpty()) {
      notes.add("\"kubectl create " + noun + "\" has no " + String.join(", ", lost) + ": write a manifest instead.");
    }
    if (line.isOn("expose") && kind.hasReplicas()) {
      notes.add("Instead of --expose, use: kubectl expose deployment " + objects.name());
    }
    if (line.isOn("record")) {
      notes.add(Translation.recordNote());
    }
    return notes;
  }

  private List<String> command() {
    return objects.command().isEmpty() ? List.of() : join(List.of("--"), objects.command());
  }

  /** The flag used to be a switch. */
  private boolean hasOldDryRun() {
    return line.value("dry-run").filter(value -> value.matches("true|false")).isPresent();
  }

  private List<String> dryRun() {
    return line.value("dry-run").filter(value -> !value.equals("false")).stream()
        .map(value -> "--dry-run=" + (value.equals("true") ? "client" : value)).toList();
  }
}
