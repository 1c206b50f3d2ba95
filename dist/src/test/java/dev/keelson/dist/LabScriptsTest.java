package dev.keelson.dist;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The scripts of lib/lab, in a tree whose keelson and real kubectl print their arguments. */
final class LabScriptsTest {
  @TempDir Path home;

  @BeforeEach
  void install() throws IOException {
    try (var scripts = Files.list(Path.of("src/main/lab/bin"))) {
      for (var script : scripts.toList()) {
        program("lib/lab/bin/" + script.getFileName(), Files.readString(script));
      }
    }
    program("bin/keelson", "#!/bin/sh\necho keelson \"$@\"");
    program("real", "#!/bin/sh\necho real \"$@\"");
  }

  private void program(String name, String text) throws IOException {
    var file = home.resolve(name);
    Files.createDirectories(file.getParent());
    assertTrue(Files.writeString(file, text).toFile().setExecutable(true));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      kubectl get pods -l run=web        | real get pods -l run=web
      kubectl --help                     | real --help
      kubectl -n shop run web            | keelson kubectl -- -n shop run web
      kubectl exec web sh                | keelson kubectl -- exec web sh
      kubectl scale rs/a --record=true   | keelson kubectl -- scale rs/a --record=true
      kubectl get                        | keelson kubectl -- get
      KEELSON_KUBECTL= kubectl version   | keelson kubectl -- version
      minikube ssh                       | keelson minikube ssh
      kube-apiserver --v=2               | keelson apiserver --v=2
      kube-controller-manager --v=2      | keelson controllers --v=2
      kube-scheduler --v=2               | keelson scheduler --v=2
      kubelet --kubeconfig=k             | keelson agent --kubeconfig=k
      vagrant up                         | keelson minikube start
      vagrant ssh master                 | keelson minikube ssh --node node1
      vagrant ssh worker -c 'top -b'     | keelson minikube ssh --node node2 -- top -b
      vagrant halt                       | keelson minikube stop
      vagrant destroy -f                 | keelson minikube delete
      """)
  void a_command_reaches_its_program(String command, String printed) throws IOException {
    assertEquals(printed + "\n", run(command));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      vagrant destroy                    | vagrant destroy -f
      vagrant halt worker                | for the whole cluster
      vagrant ssh database               | master, worker or worker2
      vagrant ssh master -c              | vagrant ssh MACHINE -c COMMAND
      PORTS="8080>30001" vagrant reload  | http://$(minikube ip):30001
      """)
  void vagrant_refuses_what_it_cannot_do_and_names_a_remedy(String command, String remedy) throws IOException {
    var printed = run(command + "; echo $?");
    assertTrue(printed.matches("vagrant: .*\n1\n") && printed.contains(remedy), printed);
  }

  private String run(String command) throws IOException {
    var shell = new ProcessBuilder("bash", "-c", command).redirectErrorStream(true);
    shell.environment().put("PATH", home + "/lib/lab/bin:/usr/bin:/bin");
    shell.environment().put("KEELSON_KUBECTL", home.resolve("real").toString());
    return new String(shell.start().getInputStream().readAllBytes(), UTF_8);
  }
}
