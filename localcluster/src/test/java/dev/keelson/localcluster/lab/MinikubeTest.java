package dev.keelson.localcluster.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.orchestrator.types.core.v1.Service;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** On a cluster of one node that is stopped. */
final class MinikubeTest {
  private static final int KEELSONS_EXIT = 42;

  @TempDir Path directory;
  private final List<String> calls = new ArrayList<>();
  private final StringWriter printed = new StringWriter();

  @BeforeEach
  void createCluster() throws IOException {
    directory = directory.toRealPath();
    Files.writeString(directory.resolve("up.conf"), "nodes=1\n");
  }

  private int minikube(String line) {
    var terminal = new PrintWriter(printed, true);
    return Minikube.commandLine(Map.of("KEELSON_LAB", directory.toString()), words -> {
      calls.add(String.join(",", words).replace("--dir=" + directory, "DIR"));
      return KEELSONS_EXIT;
    }).orElseThrow().setOut(terminal).setErr(terminal).setExecutionExceptionHandler((failure, _, _) -> {
      terminal.println(failure.getMessage());
      return 1;
    }).execute(line.split(" ", -1));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      ssh                         | ssh,DIR,node1
      ssh -n minikube-m02 ls -n / | ssh,DIR,node2,--,bash,-c,ls -n /
      ssh -- cat @file            | ssh,DIR,node1,--,bash,-c,cat @file
      ip --node=3                 | ip,DIR,3
      stop                        | down,DIR
      delete                      | down,--wipe,DIR
      version                     | version
      addons                      | addons,list,DIR
      addons disable registry --wipe | addons,disable,registry,--wipe,DIR
      addons enable heapster      | addons,enable,monitoring,DIR
      """)
  void a_command_is_carried_out_by_one_of_keelson(String line, String call) {
    assertEquals(KEELSONS_EXIT, minikube(line), printed::toString);
    assertEquals(List.of(call), calls);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      status                 | 7 | host: Stopped
      addons enable metrics-server | 0 | kubectl top nodes
      addons open metrics-server   | 1 | kubectl top nodes
      addons open heapster   | 1 | start it with "minikube start"
      addons open logging    | 1 | port-forward deploy/store
      service web --url      | 1 | start it with "minikube start"
      dashboard              | 1 | start it with "minikube start"
      delete --all           | 2 | Unknown option
      """)
  void other_commands_explain_the_state(String line, int exit, String phrase) {
    assertEquals(exit, minikube(line), printed::toString);
    assertTrue(printed.toString().contains(phrase), printed::toString);
    assertEquals(List.of(), calls);
  }

  @Test
  void without_a_cluster_the_remedy_is_minikubes_own_command() throws IOException {
    Files.delete(directory.resolve("up.conf"));
    assertEquals(1, minikube("status"));
    assertEquals("there is no cluster yet: create it with \"minikube start\"\n", printed.toString());
  }

  @Test
  void it_exists_only_in_a_lab() {
    assertEquals(Optional.empty(), Minikube.commandLine(Map.of("KEELSON_RUN", "/run"), _ -> 0));
  }

  @Test
  void start_selects_the_chains_that_tutorials_show() {
    assertEquals(List.of("--dir=/c", "--proxy-mode=iptables", "--classic-names=true", "--list-removed-versions=true",
            "--nodes=1", "--egress=true"),
        CommandLine.populateCommand(new StartFlags(), "--egress", "-n", "1").upArguments(Path.of("/c")));
  }

  @Test
  void a_service_is_reached_at_its_node_port_or_else_its_cluster_ip() throws IOException {
    var json = new ObjectMapper();
    var service = json.readTree("""
        {"spec": {"clusterIP": "fd00::9", "ports": [
          {"port": 80, "nodePort": 30080}, {"port": 443}, {"port": 53, "protocol": "UDP"}]}}""");
    assertEquals(List.of("http://10.89.0.11:30080", "https://[fd00::9]:443"),
        ServiceUrls.of(Service.of(service), "10.89.0.11", false));
    var headless = json.readTree("{\"spec\": {\"clusterIP\": \"None\", \"ports\": [{\"port\": 80}]}}");
    assertEquals(List.of(), ServiceUrls.of(Service.of(headless), "10.89.0.11", false));
  }
}
