package dev.keelson.acceptance.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.tidy.ReferencePage;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The README's first steps: {@code ./dev up}, a page from three nodes, and a login to the console. */
@Tag("core")
final class FirstApplicationIT extends OnThreeNodes {
  @Test
  void a_web_page_answers_on_every_node() {
    cluster.succeeds("kubectl create deployment web --image=nginx --replicas=3"
        + " && kubectl expose deployment web --port=80 --type=NodePort"
        + " && kubectl rollout status deployment/web --timeout=300s");
    assertEquals("3\n", cluster.succeeds("kubectl get nodes --no-headers | grep -c ' Ready '"));
    for (int node = 1; node <= 3; node++) {
      cluster.untilContains("Welcome to nginx!", "curl -s -m 5 http://$KEELSON_NETWORK.0.1" + node
          + ":$(kubectl get service web -o jsonpath='{.spec.ports[0].nodePort}')");
    }
    cluster.untilContains("Welcome to nginx!", "kubectl exec deploy/web -- cat /usr/share/nginx/html/index.html");
  }

  @Test
  void the_manual_lists_every_metric_that_is_served() throws IOException {
    var listed = Pattern.compile("`([a-z]+_[a-z_*]+)`").matcher(new ReferencePage("metrics.md").text()).results()
        .map(name -> name.group(1).replace("*", ".+")).toList();
    for (var path : List.of("/metrics", "/keelson/v1/store/metrics", "/api/v1/nodes/node2/proxy/metrics")) {
      var command = "kubectl get --raw " + path + " | grep '^# TYPE ' | cut -d' ' -f3";
      cluster.untilContains("process_open_fds", command);
      assertEquals(List.of(),
          cluster.succeeds(command).lines().filter(name -> listed.stream().noneMatch(name::matches)).toList(), path);
    }
  }

  @Nested
  final class Console extends ConsoleCases {
    Console() {
      super(cluster, "--grep=" + LOGIN);
    }
  }
}
