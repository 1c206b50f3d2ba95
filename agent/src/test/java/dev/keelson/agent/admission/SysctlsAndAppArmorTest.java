package dev.keelson.agent.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.admission.AdmissionChecks.Refusal;
import dev.keelson.agent.cgroup.Pods;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SysctlsAndAppArmorTest {
  private static String sysctl(String name, String more, String... allowed) {
    return new Sysctls(List.of(allowed)).refusal(Pods.pod(
        "{'spec': {" + more + "'securityContext': {'sysctls': [{'name': '" + name + "', 'value': '1'}]}}}"))
        .map(refusal -> refusal.reason() + ": " + refusal.message()).orElse("taken");
  }

  @ParameterizedTest(name = "{0} {1}")
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      net.ipv4.tcp_syncookies |                      | taken
      net/ipv4/tcp_syncookies |                      | taken
      net.core.somaxconn      |                      | "net.core.somaxconn" not allowlisted
      kernel.msgmax           |                      | "kernel.msgmax" not allowlisted
      vm.swappiness           |                      | "vm.swappiness" not allowlisted
      net.ipv4.tcp_syncookies | 'hostNetwork': true, | "net.ipv4.tcp_syncookies" not allowed with host net enabled
      kernel.shm_rmid_forced  | 'hostIPC': true,     | "kernel.shm_rmid_forced" not allowed with host ipc enabled
      """)
  void a_pod_sets_only_parameters_that_are_its_own(String name, String spec, String expected) {
    assertEquals(expected.equals("taken") ? expected : "SysctlForbidden: forbidden sysctl: " + expected,
        sysctl(name, spec == null ? "" : spec));
  }

  @Test
  void an_operator_allows_more_but_not_what_is_the_machines() {
    assertEquals("taken", sysctl("kernel.msgmax", "", "kernel.msg*"));
    assertEquals("taken", sysctl("net.core.somaxconn", "", "net.core.somaxconn"));
    assertThrows(IllegalArgumentException.class, () -> new Sysctls(List.of("vm.*")));
  }

  @Test
  void a_pod_that_is_to_be_confined_needs_a_machine_that_does_it() {
    var pod = Pods.pod("{'spec': {'securityContext': {'appArmorProfile': {'type': 'RuntimeDefault'}},"
        + " 'containers': [{'name': 'c'}]}}");
    assertEquals(Optional.of(
        new Refusal("AppArmor", "Cannot enforce AppArmor: AppArmor is not enabled on the host")),
        AppArmor.refusal(false, pod));
    assertEquals(Optional.empty(), AppArmor.refusal(true, pod));
    assertTrue(AppArmor.refusal(false, Pods.pod("{'metadata': {'annotations': {'container.apparmor.security.beta"
        + ".kubernetes.io/c': 'localhost/web'}}, 'spec': {'containers': [{'name': 'c'}]}}")).isPresent());
    assertEquals(Optional.empty(), AppArmor.refusal(false, Pods.pod(
        "{'spec': {'securityContext': {'appArmorProfile': {'type': 'RuntimeDefault'}},"
        + " 'containers': [{'name': 'c', 'securityContext': {'appArmorProfile': {'type': 'Unconfined'}}}]}}")));
  }

  @Test
  void the_kernel_says_whether_it_confines(@TempDir Path sys) throws IOException {
    assertFalse(AppArmor.isEnabled(sys));
    Files.createDirectories(sys.resolve("kernel/security/apparmor"));
    Files.writeString(Files.createDirectories(sys.resolve("module/apparmor/parameters")).resolve("enabled"), "Y\n");
    assertTrue(AppArmor.isEnabled(sys));
  }
}
