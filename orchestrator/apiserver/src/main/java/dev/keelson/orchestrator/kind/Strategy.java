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
 * @param dropDisabled drops the fields of disabled features, unless the old object has them
 * @param creation initializes a new object
 * @param change restores the fields that an update cannot change, without an error
 * @param extraCheck validates embedded schemas and expressions; on a create, the old object is absent
 */
record Strategy<T extends ApiObject>(
    Function<JsonNode, T> view,
    Step<T> dropDisabled,
    BiConsumer<T, User> creation,
    BiConsumer<T, T> change,
    Check<T> extraCheck) {
  /** A change that depends on the release. */
  interface Step<T> {
    /** The old object is absent when the object is created. */
    void apply(T object, T old, Release release);
  }

  interface Check<T> {
    List<FieldError> errors(T object, T old, Release release);
  }

  /** The strategy that changes nothing. */
  static final Strategy<ApiObject> PLAIN = plain(ApiObject::of);

  /** Returns a strategy without steps, to build on. */
  static <T extends ApiObject> Strategy<T> of(ObjectType<T> type) {
    return plain(type::view);
  }

  private static <T extends ApiObject> Strategy<T> plain(Function<JsonNode, T> view) {
    return new Strategy<>(view, (_, _, _) -> {}, (_, _) -> {}, (_, _) -> {}, (_, _, _) -> List.of());
  }

  /** Appends a step for creates. */
  Strategy<T> create(Consumer<T> step) {
    return createWithUser((object, _) -> step.accept(object));
  }

  /** Appends a step for creates that needs the requesting user. */
  Strategy<T> createWithUser(BiConsumer<T, User> step) {
    return new Strategy<>(view, dropDisabled, creation.andThen(step), change, extraCheck);
  }

  Strategy<T> withDropDisabled(Step<T> features) {
    return new Strategy<>(view, features, creation, change, extraCheck);
  }

  /** Drops disabled fields in the pod template, for kinds that have no other gated fields. */
  Strategy<T> template(Function<T, PodTemplateSpec> template) {
    return withDropDisabled((object, old, release) ->
        DisabledPodFields.dropFromSpec(template.apply(object).spec(), template.apply(old).spec(), release));
  }

  Strategy<T> update(BiConsumer<T, T> restoring) {
    return new Strategy<>(view, dropDisabled, creation, restoring, extraCheck);
  }

  Strategy<T> check(Check<T> errors) {
    return new Strategy<>(view, dropDisabled, creation, change, errors);
  }

  void prepareCreate(ObjectNode object, User user, Release release) {
    dropDisabledFields(object, MissingNode.getInstance(), release);
    creation.accept(view.apply(object), user);
  }

  void prepareUpdate(ObjectNode object, ObjectNode old, Release release) {
    dropDisabledFields(object, old, release);
    change.accept(view.apply(object), view.apply(old));
  }

  void dropDisabledFields(ObjectNode object, JsonNode old, Release release) {
    dropDisabled.apply(view.apply(object), view.apply(old), release);
  }

  List<FieldError> errors(ObjectNode object, JsonNode old, Release release) {
    return extraCheck.errors(view.apply(object), view.apply(old), release);
  }
}
