package dev.keelson.orchestrator.request;

import dev.keelson.orchestrator.request.RequestInfo.Target;
import dev.keelson.orchestrator.resource.GroupVersion;
import dev.keelson.serving.http.HttpCall;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Parses a request's path by the rules of apiserver's RequestInfoFactory. */
public final class RequestReader {
  private static final Set<String> NAMESPACE_SUBRESOURCES = Set.of("status", "finalize");
  private static final Set<String> NAMESPACED_PROXIES = Set.of("pods", "services");

  private RequestReader() {}

  public static RequestInfo read(HttpCall call) {
    var parts = new ArrayList<>(List.of(withoutEdgeSlashes(call.path()).split("/", -1)));
    var plain = new RequestInfo(call.method().toLowerCase(Locale.ROOT), call.path(), Optional.empty());
    return version(parts).map(version -> ofResource(call, version, parts)).orElse(plain);
  }

  private static String withoutEdgeSlashes(String path) {
    int start = 0;
    int end = path.length();
    while (start < end && path.charAt(start) == '/') {
      start++;
    }
    while (start < end && path.charAt(end - 1) == '/') {
      end--;
    }
    return path.substring(start, end);
  }

  /** Removes and returns the group version at the start of a resource path. */
  private static Optional<GroupVersion> version(List<String> parts) {
    var version = switch (parts.getFirst()) {
      case "api" -> parts.size() < 3 ? null : new GroupVersion("", parts.get(1));
      case "apis" -> parts.size() < 4 ? null : new GroupVersion(parts.get(1), parts.get(2));
      default -> null;
    };
    if (version != null) {
      parts.subList(0, version.group().isEmpty() ? 2 : 3).clear();
    }
    return Optional.ofNullable(version);
  }

  /**
   * Until Kubernetes 1.10, the word "proxy" could also come first: {@code /api/v1/proxy/namespaces/NS/pods/NAME/}. It
   * is moved behind the name, so that both forms need the same permission and pass the same admission.
   */
  private static void moveProxyAfterName(List<String> parts) {
    int name = at(parts, 1).equals("nodes") ? 2
        : at(parts, 1).equals("namespaces") && NAMESPACED_PROXIES.contains(at(parts, 3)) ? 4 : 0;
    if (name > 0 && !at(parts, 2).isEmpty() && !at(parts, name).isEmpty()) {
      parts.add(name, parts.removeFirst());
    }
  }

  private static RequestInfo ofResource(HttpCall call, GroupVersion version, List<String> parts) {
    if (parts.getFirst().equals("proxy") && version.group().isEmpty()) {
      moveProxyAfterName(parts);
    }
    boolean watches = parts.getFirst().equals("watch") && parts.size() > 1;
    if (watches) {
      parts.removeFirst();
    }
    var namespace = "";
    if (parts.getFirst().equals("namespaces") && parts.size() > 1) {
      namespace = parts.get(1);
      if (parts.size() > 2 && !NAMESPACE_SUBRESOURCES.contains(parts.get(2))) {
        parts.subList(0, 2).clear();
      }
    }
    var target = new Target(version, namespace, parts.getFirst(), at(parts, 1), at(parts, 2),
        parts.size() > 3 ? String.join("/", parts.subList(3, parts.size())) : "");
    return new RequestInfo(verb(call, target, watches), call.path(), Optional.of(target));
  }

  private static String at(List<String> parts, int i) {
    return i < parts.size() ? parts.get(i) : "";
  }

  private static String verb(HttpCall call, Target target, boolean watches) {
    boolean hasName = !target.name().isEmpty();
    return switch (call.method()) {
      case "GET", "HEAD" -> {
        if (watches || (Query.of(call).flag("watch") && (!hasName || target.subresource().isEmpty()))) {
          yield "watch";
        }
        yield hasName ? "get" : "list";
      }
      case "POST" -> "create";
      case "PUT" -> "update";
      case "PATCH" -> "patch";
      case "DELETE" -> hasName ? "delete" : "deletecollection";
      default -> call.method().toLowerCase(Locale.ROOT);
    };
  }
}
