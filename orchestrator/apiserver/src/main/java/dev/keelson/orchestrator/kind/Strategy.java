package dev.keelson.orchestrator.kind;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.user.User;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The changes that the server makes when an object of a kind is written (the strategies of Kubernetes' registry).
 *
 * @param off drops fields of features that are off, which the old object does not have either
 * @param creation sets what a new object begins with
 * @param change restores what an update cannot change silently
 * @param languages checks what is written in a language of its own: schemas, expressions; the old object is missing
 *     when there is none
 */
record Strategy(
    Step off,
    BiConsumer<ObjectNode, User> creation,
    BiConsumer<ObjectNode, ObjectNode> change,
    Languages languages) {
  /** A change that depends on the release. */
  interface Step {
    /** The old object is missing when the object is created. */
    void apply(ObjectNode object, JsonNode old, Release release);
  }

  interface Languages {
    List<FieldError> errors(ObjectNode object, JsonNode old, Release release);
  }

  /** Objects are stored as they come. */
  static final Strategy PLAIN = new Strategy((_, _, _) -> {}, (_, _) -> {}, (_, _) -> {}, (_, _, _) -> List.of());

  static Strategy create(Consumer<ObjectNode> creation) {
    return create((object, _) -> creation.accept(object));
  }

  /** For objects that record the user who created them. */
  static Strategy create(BiConsumer<ObjectNode, User> creation) {
    return new Strategy(PLAIN.off, creation, PLAIN.change, PLAIN.languages);
  }

  Strategy and(Consumer<ObjectNode> more) {
    return new Strategy(off, creation.andThen((object, _) -> more.accept(object)), change, languages);
  }

  Strategy without(Step features) {
    return new Strategy(features, creation, change, languages);
  }

  Strategy update(BiConsumer<ObjectNode, ObjectNode> restoring) {
    return new Strategy(off, creation, restoring, languages);
  }

  Strategy check(Languages errors) {
    return new Strategy(off, creation, change, errors);
  }

  void prepareCreate(ObjectNode object, User user, Release release) {
    off.apply(object, MissingNode.getInstance(), release);
    creation.accept(object, user);
  }

  void prepareUpdate(ObjectNode object, ObjectNode old, Release release) {
    off.apply(object, old, release);
    change.accept(object, old);
  }
}
