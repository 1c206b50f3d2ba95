package dev.keelson.orchestrator.verb;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.admission.Operation;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.admission.Review.Subject;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.registry.Author;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.resource.Trait;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.user.User;
import dev.keelson.orchestrator.value.Trees;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The context of one write request.
 *
 * @param options the options that the client has set
 * @param manager the field manager
 * @param warnings receives the texts for Warning headers
 */
public record Write(
    Subject subject, User user, boolean dryRun, ObjectNode options, Ownership.Owner manager,
    Consumer<String> warnings) {
  Resource resource() {
    return subject.resource();
  }

  Author author() {
    return new Author(user.name(), manager.name(), subject.subresource());
  }

  Review review(Operation operation, Optional<ObjectNode> object, Optional<ObjectNode> old) {
    var name = object.or(() -> old).map(Metadata::name).orElse(subject.name());
    var named = new Subject(
        subject.resource(), subject.requested(), subject.subresource(), subject.namespace(), name);
    return new Review(operation, named, user, object, old, dryRun, options, warnings);
  }

  /** Records the manager's fields with the paths of the client's version. */
  void updateManagedFields(KindStrategies kinds, Ownership ownership, Optional<ObjectNode> old, ObjectNode object) {
    var requested = subject.requested();
    var converted = kinds.asRequested(requested, resource(), object);
    ownership.update(requested, old.map(stored -> kinds.asRequested(requested, resource(), stored)), converted,
        manager);
    if (!Trees.isShared(converted, object)) {
      Metadata.copyField(object, converted, "managedFields");
    }
  }

  /** Returns the group for error messages. For events, which two groups serve, it is the requested one. */
  String group() {
    return resource().has(Trait.HOUR) ? subject.requested().group() : resource().group();
  }

  Refusal notFound() {
    return Refusals.notFound(group(), resource().plural(), subject.name());
  }

  Refusal modifiedConflict() {
    return Refusals.modified(group(), resource().plural(), subject.name());
  }

  void throwIfInvalid(List<FieldError> errors, ObjectNode object) {
    if (!errors.isEmpty()) {
      throw Refusals.invalid(resource().group(), resource().kind(), Metadata.name(object), errors);
    }
  }
}
