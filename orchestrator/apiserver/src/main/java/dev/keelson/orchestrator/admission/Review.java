package dev.keelson.orchestrator.admission;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import dev.keelson.orchestrator.user.User;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A write, or an opened connection (CONNECT), as admission plugins see it. The object has its defaults. It has the
 * version of the subject's resource, or is the body of a subresource: a Scale, a Binding, the options of an exec.
 *
 * @param subject the target of the request
 * @param object the new object, which mutating plugins change in place; empty for deletions
 * @param old the stored object; empty for creations
 * @param options the request options that the client has set
 * @param warnings receives the texts for Warning headers
 */
public record Review(
    Operation operation,
    Subject subject,
    User user,
    Optional<ObjectNode> object,
    Optional<ObjectNode> old,
    boolean dryRun,
    ObjectNode options,
    Consumer<String> warnings) {
  /** Returns the object as the given type, without checking its kind. It may not be validated yet. */
  public <T extends ApiObject> Optional<T> object(ObjectType<T> type) {
    return object.map(type::view);
  }

  public <T extends ApiObject> Optional<T> old(ObjectType<T> type) {
    return old.map(type::view);
  }

  public boolean creates(ObjectType<?> type) {
    return operation == Operation.CREATE && subject.is(type);
  }

  /** Returns a Forbidden error for this request, worded as in kube-apiserver. */
  public Refusal forbidden(String why) {
    var resource = subject.resource();
    var name = subject.name().isEmpty() ? "Unknown" : subject.name();
    return Refusals.forbidden(resource.group(), resource.plural(), name, why);
  }

  /**
   * The target of a request.
   *
   * @param resource the version in which admission runs: the stored version of a built-in resource, the requested
   *     version of a custom resource
   * @param requested the version that the client requested
   * @param subresource may be empty
   * @param namespace empty for cluster scope
   * @param name may be empty while a name is still to be generated
   */
  public record Subject(
      Resource resource, Resource requested, String subresource, String namespace, String name) {
    /** Creates a subject that was requested in the version in which admission runs. */
    public Subject(Resource resource, String subresource, String namespace, String name) {
      this(resource, resource, subresource, namespace, name);
    }

    /** Whether this is the resource itself, not one of its subresources. */
    public boolean is(String group, String plural) {
      return subresource.isEmpty() && resource.group().equals(group) && resource.plural().equals(plural);
    }

    public boolean is(ObjectType<?> type) {
      return is(type, "");
    }

    public boolean is(ObjectType<?> type, String sub) {
      return subresource.equals(sub) && resource.group().equals(type.group())
          && resource.plural().equals(type.plural());
    }
  }
}
