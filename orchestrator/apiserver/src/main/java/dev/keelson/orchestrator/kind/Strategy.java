package dev.keelson.orchestrator.kind;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import dev.keelson.orchestrator.types.core.v1.PodTemplateSpec;
import dev.keelson.orchestrator.user.User;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The changes that the server makes when an object of a kind is written (the strategies of Kubernetes' registry).
 *
 * @param off drops fields of features that are off, which the old object does not have either
 * @param creation sets what a new object begins with
 * @param change restores what an update cannot change silently
 * @param languages checks what is written in a language of its own: schemas, expressions; the old object is absent
 *     when there is none
 */
record Strategy<T extends ApiObject>(
    Function<JsonNode, T> view,
    Step<T> off,
    BiConsumer<T, User> creation,
    BiConsumer<T, T> change,
    Languages<T> languages) {
  /** A change that depends on the release. */
  interface Step<T> {
    /** The old object is absent when the object is created. */
    void apply(T object, T old, Release release);
  }

  interface Languages<T> {
    List<FieldError> errors(T object, T old, Release release);
  }

  /** Objects are stored as they come. */
  static final Strategy<ApiObject> PLAIN = plain(ApiObject::of);

  /** Without any steps yet. */
  static <T extends ApiObject> Strategy<T> of(ObjectType<T> type) {
    return plain(type::view);
  }

  private static <T extends ApiObject> Strategy<T> plain(Function<JsonNode, T> view) {
    return new Strategy<>(view, (_, _, _) -> {}, (_, _) -> {}, (_, _) -> {}, (_, _, _) -> List.of());
  }

  /** Adds a step after those that it has. */
  Strategy<T> create(Consumer<T> step) {
    return createWithUser((object, _) -> step.accept(object));
  }

  /** For objects that record the user who created them. */
  Strategy<T> createWithUser(BiConsumer<T, User> step) {
    return new Strategy<>(view, off, creation.andThen(step), change, languages);
  }

  Strategy<T> without(Step<T> features) {
    return new Strategy<>(view, features, creation, change, languages);
  }

  /** For kinds whose only gated fields are in a pod template. */
  Strategy<T> template(Function<T, PodTemplateSpec> template) {
    return without((object, old, release) ->
        OffPodFeatures.dropOfSpec(template.apply(object).spec(), template.apply(old).spec(), release));
  }

  Strategy<T> update(BiConsumer<T, T> restoring) {
    return new Strategy<>(view, off, creation, restoring, languages);
  }

  Strategy<T> check(Languages<T> errors) {
    return new Strategy<>(view, off, creation, change, errors);
  }

  void prepareCreate(ObjectNode object, User user, Release release) {
    dropOffFeatures(object, MissingNode.getInstance(), release);
    creation.accept(view.apply(object), user);
  }

  void prepareUpdate(ObjectNode object, ObjectNode old, Release release) {
    dropOffFeatures(object, old, release);
    change.accept(view.apply(object), view.apply(old));
  }

  void dropOffFeatures(ObjectNode object, JsonNode old, Release release) {
    off.apply(view.apply(object), view.apply(old), release);
  }

  List<FieldError> errors(ObjectNode object, JsonNode old, Release release) {
    return languages.errors(view.apply(object), view.apply(old), release);
  }
}
