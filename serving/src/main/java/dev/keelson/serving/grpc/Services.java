package dev.keelson.serving.grpc;

import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the method for a path. Immutable. */
final class Services {
  private final Map<String, ServerMethodDefinition<?, ?>> methods = new HashMap<>();
  private final Set<String> names = new HashSet<>();

  Services(List<ServerServiceDefinition> services) {
    for (var service : services) {
      names.add(service.getServiceDescriptor().getName());
      addAll(service.getMethods());
    }
  }

  private void addAll(Collection<ServerMethodDefinition<?, ?>> definitions) {
    for (var method : definitions) {
      methods.put('/' + method.getMethodDescriptor().getFullMethodName(), method);
    }
  }

  /** Null if there is none; then {@link #refusal} explains why. */
  @Nullable ServerMethodDefinition<?, ?> method(String path) {
    return methods.get(path);
  }

  /** The texts are those of grpc-go, which etcd's clients match on. */
  Status refusal(String path) {
    int slash = path.lastIndexOf('/');
    if (slash < 1) {
      return Status.UNIMPLEMENTED.withDescription("malformed method name: \"" + path + '"');
    }
    String service = path.substring(1, slash);
    String text = names.contains(service)
        ? "unknown method " + path.substring(slash + 1) + " for service " + service
        : "unknown service " + service;
    return Status.UNIMPLEMENTED.withDescription(text);
  }
}
