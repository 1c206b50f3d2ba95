package dev.keelson.orchestrator.server;

import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.call.InProcessCall;
import dev.keelson.orchestrator.resource.Registry;
import dev.keelson.serving.http.HttpCall;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Pages that describe the API, in two variants. Operators and charts break if they find versions that Kubernetes has
 * removed, but kubectl and the server's directory of manifests apply an old manifest only if they do.
 *
 * @param listed for most clients
 * @param complete with all that is served
 */
record ByClient<T>(T listed, T complete) {
  private static final Pattern KUBECTL = Pattern.compile("kubectl(\\.exe)?/");

  /** @param pages makes the pages of a registry */
  static <T> ByClient<T> of(Supplier<Registry> registry, Function<Supplier<Registry>, T> pages) {
    var complete = pages.apply(registry);
    return new ByClient<>(
        registry.get().listsAll() ? complete : pages.apply(() -> registry.get().listed()), complete);
  }

  T of(ApiCall call) {
    return call.http() instanceof InProcessCall || isKubectl(call.http()) ? complete : listed;
  }

  /** Its user agent is the name under which it was run, so kubectl 1.22 and later are also known by their header. */
  private static boolean isKubectl(HttpCall call) {
    return call.header("kubectl-command").isPresent()
        || KUBECTL.matcher(call.header("user-agent").orElse("")).lookingAt();
  }
}
