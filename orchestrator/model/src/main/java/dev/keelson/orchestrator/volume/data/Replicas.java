package dev.keelson.orchestrator.volume.data;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.value.RecordJson;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.VolumeAnnotations;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The record of a replicated volume, in an annotation of its PersistentVolume. It changes only by compare-and-set.
 *
 * @param epoch makes each write a change, so that it invalidates all writes that are still on their way
 * @param copies at most two
 * @param retired copies that were replaced, and whose nodes have not deleted them yet
 */
public record Replicas(long epoch, Roles roles, List<Replica> copies, List<Replica> retired, Size size, Move move) {
  public static final String ANNOTATION = "keelson.dev/replicas";
  /** The record of a volume that no node has. */
  public static final Replicas NONE = new Replicas(0, Roles.NONE, List.of(), List.of(), new Size(0, 0), Move.NONE);

  /**
   * Which nodes may do what.
   *
   * @param primary the only node that may mount the volume, and declare the other copy outdated or current
   * @param current the nodes whose copies have every acknowledged write; none while a new volume is being created
   * @param wantedBy the other node, if a pod waits there for the volume
   * @param forced whether an administrator has chosen the primary's copy, although it was outdated
   */
  public record Roles(String primary, List<String> current, String wantedBy, boolean forced) {
    static final Roles NONE = new Roles("", List.of(), "", false);

    public Roles {
      current = List.copyOf(current);
    }
  }

  /** The size of the images, and that of the file system in them, which is 0 until the volume is formatted. */
  public record Size(long imageBytes, long fileSystemBytes) {}

  /**
   * A copy that is to be replaced.
   *
   * @param to empty if the servers have begun the move because its node is lost
   */
  public record Move(String from, String to) {
    public static final Move NONE = new Move("", "");
  }

  public Replicas {
    requireNonNull(roles, "roles");
    requireNonNull(size, "size");
    move = requireNonNullElse(move, Move.NONE);
    copies = List.copyOf(copies);
    retired = List.copyOf(retired);
    var nodes = copies.stream().map(Replica::node).distinct().toList();
    if (copies.size() > 2 || nodes.size() < copies.size() || !nodes.containsAll(roles.current)
        || (!roles.current.isEmpty() && !roles.current.contains(roles.primary))) {
      throw new IllegalArgumentException("the copies must be on at most two nodes, and the primary must be current");
    }
  }

  /** The record of a new, empty volume. */
  public static Replicas blank(String first, String second, long bytes) {
    return new Replicas(0, new Roles(first, List.of(), "", false),
        List.of(Replica.requested(first), Replica.requested(second)), List.of(), new Size(bytes, 0), Move.NONE);
  }

  /** Returns empty if the annotation is absent or malformed. The API server accepts no malformed one. */
  public static Optional<Replicas> of(PersistentVolume volume) {
    var text = volume.annotation(ANNOTATION);
    try {
      return text.isEmpty() ? Optional.empty() : Optional.of(RecordJson.parse(text, Replicas.class));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  /** Returns a copy of the volume with this record, and with the node affinity that follows from it. */
  public PersistentVolume annotate(PersistentVolume volume) {
    var annotated = volume.copy();
    VolumeAnnotations.put(annotated, ANNOTATION, RecordJson.write(nextEpoch()).toString());
    VolumeAnnotations.put(annotated, VolumeAnnotations.PROVISIONED_BY, VolumeAnnotations.REPLICATED_PROVISIONER);
    VolumeAnnotations.put(annotated, LocalStorage.ENFORCED_SIZE, "true");
    return primary().isEmpty() ? annotated : PersistentVolumes.setNodes(annotated, nodesForPods());
  }

  public Replicas nextEpoch() {
    return new Replicas(epoch + 1, roles, copies, retired, size, move);
  }

  /** The primary comes first. */
  public List<String> nodesForPods() {
    return Stream.concat(Stream.of(primary()), roles.current.stream()).distinct().toList();
  }

  public String primary() {
    return roles.primary;
  }

  public boolean isCurrent(String node) {
    return roles.current.contains(node);
  }

  /** Whether the copies of a new volume have not met yet. */
  public boolean isBlank() {
    return roles.current.isEmpty();
  }

  public boolean isRedundant() {
    return roles.current.size() == 2;
  }

  public Optional<Replica> copyOn(String node) {
    return copies.stream().filter(copy -> copy.node().equals(node)).findAny();
  }

  public Optional<Replica> peerOf(String node) {
    return copies.stream().filter(copy -> !copy.node().equals(node)).findAny();
  }

  /** Returns the listed copies, and then the retired ones. */
  public Stream<Replica> allCopies() {
    return Stream.concat(copies.stream(), retired.stream());
  }

  /** Whether the node of a listed copy reports a problem. */
  public boolean isFailing() {
    return copies.stream().anyMatch(copy -> !copy.status().problem().isEmpty());
  }

  /** Whether the node's copy, listed or retired, has never been complete, or is being overwritten. */
  public boolean isIncomplete(String node) {
    return !isCurrent(node) && allCopies().filter(copy -> copy.node().equals(node) && copy.exists())
        .anyMatch(copy -> copy.status().partial() || copy.outdatedSince().isEmpty());
  }

  /** Whether the node has a copy, or a retired one. */
  public boolean involves(String node) {
    return allCopies().anyMatch(copy -> copy.node().equals(node));
  }

  /** Makes a node the primary, and the only one that is current. */
  public Replicas alone(String node, Instant now) {
    var since = now.truncatedTo(ChronoUnit.SECONDS).toString();
    var dated = copies.stream().map(copy -> copy.node().equals(node) ? copy.withOutdatedSince("")
        : isCurrent(copy.node()) ? copy.withOutdatedSince(since) : copy).toList();
    var handed = withPrimary(node, List.of(node));
    return new Replicas(epoch, handed.roles, dated, retired, size, move);
  }

  /** Declares both copies current. */
  public Replicas redundant() {
    return new Replicas(epoch, new Roles(primary(), copies.stream().map(Replica::node).toList(), roles.wantedBy, false),
        copies.stream().map(copy -> copy.withOutdatedSince("")).toList(), retired, size, move);
  }

  public Replicas withPrimary(String node) {
    return withPrimary(node, roles.current);
  }

  private Replicas withPrimary(String node, List<String> current) {
    return with(new Roles(node, current, roles.wantedBy.equals(node) ? "" : roles.wantedBy, roles.forced));
  }

  public Replicas withWantedBy(String node) {
    return with(new Roles(primary(), roles.current, node, roles.forced));
  }

  public Replicas withForced(boolean isForced) {
    return with(new Roles(primary(), roles.current, roles.wantedBy, isForced));
  }

  private Replicas with(Roles newRoles) {
    return new Replicas(epoch, newRoles, copies, retired, size, move);
  }

  public Replicas with(Size newSize) {
    return new Replicas(epoch, roles, copies, retired, newSize, move);
  }

  public Replicas with(Move newMove) {
    return new Replicas(epoch, roles, copies, retired, size, newMove);
  }

  /** Replaces the entry of the copy's node, or adds it. */
  public Replicas with(Replica copy) {
    var others = copies.stream().filter(other -> !other.node().equals(copy.node()));
    return new Replicas(epoch, roles, Stream.concat(others, Stream.of(copy))
        .sorted(Comparator.comparing(Replica::node)).toList(), retired, size, move);
  }

  /** Removes a copy. Unless the volume is being deleted, it must not be the primary's. */
  public Replicas without(String node) {
    var current = roles.current.stream().filter(other -> !other.equals(node)).toList();
    var next = !primary().equals(node) || current.isEmpty() ? primary() : current.getFirst();
    return new Replicas(epoch, new Roles(next, current, "", roles.forced),
        copies.stream().filter(copy -> !copy.node().equals(node)).toList(), retired, size, move);
  }

  /** Removes a copy, and has its node delete it once the volume is redundant again. */
  public Replicas retire(String node, Instant now) {
    var dated = isCurrent(node) ? alone(primary(), now) : this;
    return without(node).withRetired(
        Stream.concat(retired.stream(), dated.copyOn(node).filter(Replica::exists).stream()).toList());
  }

  public Replicas withRetired(List<Replica> others) {
    return new Replicas(epoch, roles, copies, others, size, move);
  }

  /**
   * Switches to the data that a move or restore has put into a disk image on this node. The current copies are not
   * retired, so that their nodes keep them.
   */
  public Replicas replacedBy(String node, long bytes) {
    return new Replicas(epoch, new Roles(node, List.of(node), "", false), List.of(Replica.requested(node)),
        Stream.concat(retired.stream(), copies.stream().filter(copy -> copy.exists() && !isCurrent(copy.node())))
            .toList(), new Size(bytes, bytes), Move.NONE);
  }

  /** Like {@link #state(Replica)}, for a volume whose claim may be gone. */
  public String state(Replica copy, PersistentVolume volume) {
    return PersistentVolumes.isDueForDeletion(volume) ? "Deleting" : state(copy);
  }

  /** Returns a word or two on a copy, such as {@code Primary} or {@code Syncing 40%}. */
  public String state(Replica copy) {
    if (!copy.status().problem().isEmpty()) {
      return "Failing";
    }
    if (!copy.exists() || isBlank()) {
      return "Creating";
    }
    if (isCurrent(copy.node())) {
      return copy.node().equals(primary()) ? "Primary" : "Current";
    }
    long behind = Math.clamp(copy.status().behindBytes(), 0, Math.max(0, copy.bytes()));
    return behind == 0 ? "Outdated" : "Syncing " + (int) (100 - 100.0 * behind / copy.bytes()) + "%";
  }
}
