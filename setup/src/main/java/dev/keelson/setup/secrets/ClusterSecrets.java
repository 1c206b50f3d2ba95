package dev.keelson.setup.secrets;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.base.GoDuration;
import dev.keelson.base.UserError;
import dev.keelson.base.worker.Wait;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.encryption.Prefix;
import dev.keelson.orchestrator.operations.encryption.KeyRotation.Progress;
import dev.keelson.orchestrator.operations.encryption.KeyRotation.Stage;
import dev.keelson.orchestrator.operations.encryption.ServerEncryption;
import dev.keelson.orchestrator.operations.shared.Records;
import dev.keelson.orchestrator.operations.status.ClusterMember;
import dev.keelson.orchestrator.operations.status.ServerView;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.setup.status.Servers;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Shows and rotates the encryption of a cluster's Secrets through any server. Only the command's thread uses it. */
public final class ClusterSecrets {
  private static final Duration POLL = Duration.ofMillis(200);
  /** The shortest interval between two lines of progress within a stage. */
  private static final Duration PROGRESS_PERIOD = Duration.ofSeconds(3);
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Servers servers;
  private final InstantSource clock;
  private final Consumer<String> out;

  public ClusterSecrets(Servers servers, InstantSource clock, Consumer<String> out) {
    this.servers = servers;
    this.clock = clock;
    this.out = out;
  }

  public void status() throws InterruptedException {
    var view = view();
    JsonNode status;
    try {
      status = servers.client(view.url()).read(ServerEncryption.STATUS_PATH);
    } catch (Refusal | Unreachable failed) {
      throw explain(view.url(), failed);
    }
    int width = view.members().stream().mapToInt(member -> member.name().length()).max().orElse(0);
    out.accept("Servers:");
    view.members().forEach(member -> out.accept(("  %-" + width + "s  %s").formatted(member.name(), describe(member))));
    out.accept("Secrets:" + (status.path("secrets").isEmpty() ? " none" : ""));
    status.path("secrets").propertyStream().sorted(Map.Entry.comparingByKey())
        .forEach(count -> out.accept("  " + count.getValue().asLong() + " stored with " + count.getKey()));
    if (status.path("rotating").asBoolean()) {
      out.accept("A rotation is running or was interrupted; \"keelson secrets rotate\" finishes it.");
    } else if (status.path("secrets").has(Prefix.PLAIN.toString()) && view.members().stream().allMatch(
        member -> encryption(member).path("managed").asBoolean(true))) {
      out.accept("\"keelson secrets rotate\" encrypts all Secrets.");
    }
  }

  private static JsonNode encryption(ClusterMember member) {
    return member.entry().path("report").path("encryption");
  }

  private static String describe(ClusterMember member) {
    if (member.isWitness() && member.responds()) {
      return "is a witness: it keeps the keys, and reads no Secrets";
    }
    var providers = encryption(member).path("providers").valueStream().map(JsonNode::asText).toList();
    if (providers.isEmpty()) {
      return member.responds() ? "reports no keys: it is starting, or runs an older release" : "does not respond";
    }
    return "writes with " + providers.getFirst()
        + (providers.size() == 1 ? "" : "; also reads " + String.join(", ", providers.subList(1, providers.size())))
        + (encryption(member).path("managed").asBoolean() ? "" : " (--encryption-provider-config)");
  }

  /** Returns when all servers have only the new key. */
  public void rotate(Duration timeout) throws InterruptedException {
    var end = clock.instant().plus(timeout);
    var view = view();
    view.members().forEach(ClusterSecrets::requireManaged);
    var rotation = new Rotation(view.url());
    var _ = Wait.forever().every(POLL).until(() -> rotation.advance(end, timeout));
  }

  /** Remembers how far a rotation is, and which server takes its next step. */
  private final class Rotation {
    private final ProgressPrinter printer = new ProgressPrinter();
    private Progress progress = Progress.START;
    private String url;

    Rotation(String url) {
      this.url = url;
    }

    /** Takes steps until one meets an obstacle, and returns whether the rotation is done. */
    boolean advance(Instant end, Duration timeout) throws InterruptedException {
      var obstacle = Optional.<String>empty();
      while (progress.stage() != Stage.DONE && obstacle.isEmpty()) {
        obstacle = takeStep();
        if (progress.stage() != Stage.DONE && !clock.instant().isBefore(end)) {
          throw new UserError("the rotation has not finished within " + GoDuration.format(timeout)
              + obstacle.map(" and waits for "::concat).orElse("")
              + "; all Secrets stay readable, and \"keelson secrets rotate\" continues it");
        }
      }
      obstacle.ifPresent(what -> printer.printIfDue("Waiting for " + what));
      return progress.stage() == Stage.DONE;
    }

    /** Returns what the rotation has to wait for, if anything. */
    private Optional<String> takeStep() throws InterruptedException {
      try {
        progress = step(url, progress);
        printer.progress(progress);
        return Optional.of(progress.waitingFor()).filter(names -> !names.isEmpty()).map(names ->
            String.join(", ", names) + " to confirm the keys; start or remove a server that is down");
      } catch (Refusal | Unreachable failed) {
        if (failed instanceof Refusal refusal && !isTransient(refusal)) {
          throw explain(url, failed);
        }
        var obstacle = "a server (" + url + ": " + failed.getMessage() + ")";
        url = servers.queryStatus(ServerView::hasQuorum).view().map(ServerView::url).orElse(url);
        return Optional.of(obstacle);
      }
    }
  }

  private static boolean isTransient(Refusal refusal) {
    return refusal.code() == 429 || (refusal.code() >= 500 && refusal.reason() != Reason.INTERNAL_ERROR);
  }

  private static void requireManaged(ClusterMember member) {
    if (!member.responds()) {
      throw new UserError("the server " + member.name() + " does not respond, but has to confirm the new key: start it,"
          + " or remove it with \"keelson remove " + member.name() + "\"");
    }
    if (!encryption(member).path("managed").asBoolean(true)) {
      throw new UserError("the server " + member.name() + " has its own --encryption-provider-config: change the keys"
          + " in that file on every server, then rewrite the Secrets with kubectl replace");
    }
  }

  private Progress step(String url, Progress last) {
    var response = new RestClient(servers.transport(url)).post(ServerEncryption.ROTATION_PATH, JSON.valueToTree(last));
    return Records.decode(Records.encode(response), Progress.class).orElseThrow(() -> new UserError(
        url + " has sent an unknown response: use the same version of keelson as the servers"));
  }

  private ServerView view() throws InterruptedException {
    var response = servers.queryStatus(ServerView::hasQuorum);
    var view = response.view().filter(ServerView::hasQuorum).orElseThrow(() -> new UserError((response.view().isEmpty()
        ? "no server responds (" + String.join("; ", response.failures()) + ")" : response.view().get().quorumProblem())
        + ": see \"keelson status\""));
    servers.addServersOf(view);
    return view;
  }

  private static UserError explain(String url, RuntimeException failed) {
    return new UserError(failed instanceof Refusal refusal && refusal.code() == 404
        ? url + " runs an older release, which cannot encrypt Secrets: upgrade all servers first"
        : String.valueOf(failed.getMessage()), failed);
  }

  /** Prints each stage once, and other progress at most every few seconds. */
  private final class ProgressPrinter {
    private Stage stage = Stage.START;
    private String last = "";
    private Instant lastAt = clock.instant();

    void progress(Progress now) {
      var line = switch (now.stage()) {
        case START, ADD -> "Adding " + now.key() + " to all servers";
        case SWITCH -> "Switching all servers to write with " + now.key();
        case REWRITE -> "Rewriting Secrets: " + now.visited() + " of " + now.total();
        case REMOVE -> "Removing earlier keys and earlier versions of objects";
        case DONE -> "All Secrets are encrypted with " + now.key() + ".";
      };
      if (now.stage() != stage || (stage == Stage.REWRITE && now.next().isEmpty())) {
        stage = now.stage();
        print(line);
      } else if (now.waitingFor().isEmpty()) {
        printIfDue(line);
      }
    }

    void printIfDue(String line) {
      if (clock.instant().isAfter(lastAt.plus(PROGRESS_PERIOD))) {
        print(line);
      }
    }

    private void print(String line) {
      if (!line.equals(last)) {
        out.accept(line);
        last = line;
        lastAt = clock.instant();
      }
    }
  }
}
