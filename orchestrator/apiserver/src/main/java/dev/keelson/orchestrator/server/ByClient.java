package dev.keelson.orchestrator.server;

import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.call.InProcessCall;
import dev.keelson.orchestrator.resource.Registry;
import dev.keelson.serving.http.HttpCall;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Selects between two variants of the discovery or OpenAPI handlers, by client. Operators and charts break if they see
 * API versions that Kubernetes has removed, but kubectl and the server's manifest directory need them to apply old
 * manifests.
 *
 * @param listed the variant for most clients
 * @param complete the variant with all served versions
 */
record ByClient<T>(T listed, T complete) {
  private static final Pattern KUBECTL = Pattern.compile("kubectl(\\.exe)?/");

  static <T> ByClient<T> of(Supplier<Registry> registry, Function<Supplier<Registry>, T> create) {
    var complete = create.apply(registry);
    return new ByClient<>(
        registry.get().listsAll() ? complete : create.apply(() -> registry.get().listed()), complete);
  }

  T of(ApiCall call) {
    return call.http() instanceof InProcessCall || isKubectl(call.http()) ? complete : listed;
  }

  /** Also checks the header of kubectl 1.22 and later, because a renamed binary has another user agent. */
  private static boolean isKubectl(HttpCall call) {
    return call.header("kubectl-command").isPresent()
        || KUBECTL.matcher(call.header("user-agent").orElse("")).lookingAt();
  }
}
