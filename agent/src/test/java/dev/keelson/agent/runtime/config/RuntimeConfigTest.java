package dev.keelson.agent.runtime.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.agent.cgroup.ContainerResources;
import dev.keelson.agent.pod.environment.ConfigFailure;
import dev.keelson.agent.pod.environment.DnsConfig;
import dev.keelson.agent.runtime.cri.proto.Image;
import dev.keelson.agent.runtime.cri.proto.Int64Value;
import dev.keelson.agent.runtime.cri.proto.LinuxContainerSecurityContext;
import dev.keelson.agent.runtime.cri.proto.Mount;
import dev.keelson.agent.runtime.cri.proto.NamespaceMode;
import dev.keelson.agent.runtime.cri.proto.PodSandboxConfig;
import dev.keelson.agent.runtime.cri.proto.ProfileType;
import dev.keelson.agent.runtime.cri.proto.Signal;
import dev.keelson.agent.runtime.image.PullCredentials;
import dev.keelson.agent.volume.MountPoint;
import dev.keelson.orchestrator.types.core.v1.MountPropagationMode;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What pods become when a runtime is asked for them. */
final class RuntimeConfigTest {
  private static final Image ROOTS = Image.newBuilder().setUid(Int64Value.newBuilder().setValue(0)).build();

  private static Pod pod(String spec) throws JsonProcessingException {
    return Pod.of(new ObjectMapper().readTree(("{'metadata': {'name': 'p', 'namespace': 'ns', 'uid': 'u1',"
        + " 'labels': {'app': 'web'}}, 'spec': " + spec + "}").replace('\'', '"')));
  }

  private static PodSandboxConfig sandbox(String spec) throws JsonProcessingException {
    var dns = new DnsConfig(List.of("10.96.0.10"), List.of("ns.svc.cluster.local"), List.of());
    return SandboxConfig.of(pod(spec), 2, dns, "cluster.local", "/kubepods/podu1", Path.of("/var/log/pods/ns_p_u1"));
  }

  private static LinuxContainerSecurityContext security(String spec, Image image)
      throws JsonProcessingException, ConfigFailure {
    var pod = pod(spec);
    var tree = pod.spec();
    return SecurityOptions.of(Namespaces.of(tree), pod, tree.containers().get(0), image,
        false);
  }

  @Test
  void a_sandbox_is_known_by_its_pod() throws JsonProcessingException {
    var config = sandbox("{'containers': [{'name': 'c', 'ports': [{'containerPort': 80, 'hostPort': 8080},"
        + " {'containerPort': 81}]}]}");
    assertEquals("p", config.getHostname());
    assertEquals(2, config.getMetadata().getAttempt());
    assertEquals("u1", config.getLabelsOrThrow("io.kubernetes.pod.uid"));
    assertEquals("web", config.getLabelsOrThrow("app"));
    assertEquals("/kubepods/podu1", config.getLinux().getCgroupParent());
    assertEquals(List.of(8080), config.getPortMappingsList().stream().map(each -> each.getHostPort()).toList());
  }

  @Test
  void a_pod_may_be_called_by_its_whole_name() throws JsonProcessingException {
    assertEquals("p.set.ns.svc.cluster.local",
        sandbox("{'subdomain': 'set', 'setHostnameAsFQDN': true}").getHostname());
  }

  @Test
  void on_the_nodes_network_a_pod_has_neither_host_name_nor_ports_of_its_own() throws JsonProcessingException {
    var config = sandbox("{'hostNetwork': true, 'shareProcessNamespace': true,"
        + " 'containers': [{'name': 'c', 'ports': [{'containerPort': 80, 'hostPort': 80}]}]}");
    assertEquals("", config.getHostname());
    assertEquals(0, config.getPortMappingsCount());
    var namespaces = config.getLinux().getSecurityContext().getNamespaceOptions();
    assertEquals(NamespaceMode.NODE, namespaces.getNetwork());
    assertEquals(NamespaceMode.POD, namespaces.getPid());
  }

  @Test
  void the_containers_word_goes_before_its_pods() throws JsonProcessingException, ConfigFailure {
    var security = security("{'securityContext': {'runAsUser': 1000, 'fsGroup': 7, 'seccompProfile':"
        + " {'type': 'RuntimeDefault'}}, 'containers': [{'name': 'c', 'securityContext': {'runAsUser': 33,"
        + " 'allowPrivilegeEscalation': false, 'capabilities': {'drop': ['ALL']}}}]}", ROOTS);
    assertEquals(33, security.getRunAsUser().getValue());
    assertEquals(List.of(7L), security.getSupplementalGroupsList());
    assertTrue(security.getNoNewPrivs());
    assertEquals(ProfileType.RuntimeDefault, security.getSeccomp().getProfileType());
    assertEquals(List.of("ALL"), security.getCapabilities().getDropCapabilitiesList());
  }

  @Test
  void a_profile_of_apparmor_reaches_the_runtime() throws JsonProcessingException, ConfigFailure {
    var security = security("{'securityContext': {'appArmorProfile': {'type': 'Localhost', 'localhostProfile': 'web'}},"
        + " 'containers': [{'name': 'c'}]}", ROOTS);
    assertEquals(ProfileType.Localhost, security.getApparmor().getProfileType());
    assertEquals("web", security.getApparmor().getLocalhostRef());
    assertFalse(security("{'containers': [{'name': 'c'}]}", ROOTS).hasApparmor());
  }

  private static LinuxContainerSecurityContext annotated(String value, String own)
      throws JsonProcessingException, ConfigFailure {
    var pod = pod("{'securityContext': {'appArmorProfile': {'type': 'Localhost', 'localhostProfile': 'of-pod'}},"
        + " 'containers': [{'name': 'c', 'securityContext': {" + own + "}}]}");
    pod.tree().withObject("/metadata/annotations").put("container.apparmor.security.beta.kubernetes.io/c", value);
    return SecurityOptions.of(Namespaces.of(pod.spec()), pod, pod.spec().containers().get(0), ROOTS, false);
  }

  @ParameterizedTest
  @CsvSource({"unconfined, Unconfined, ''", "runtime/default, RuntimeDefault, ''", "localhost/web, Localhost, web",
      "'', Localhost, of-pod"})
  void the_apparmor_annotation_overrides_the_pods_profile(String value, ProfileType type, String name)
      throws JsonProcessingException, ConfigFailure {
    var profile = annotated(value, "").getApparmor();
    assertEquals(List.of(type, name), List.of(profile.getProfileType(), profile.getLocalhostRef()));
    assertEquals(ProfileType.Unconfined,
        annotated(value, "'appArmorProfile': {'type': 'Unconfined'}").getApparmor().getProfileType());
  }

  @Test
  void an_invalid_apparmor_annotation_starts_no_container() {
    assertTrue(assertThrows(ConfigFailure.class, () -> annotated("web", "")).text()
        .startsWith("invalid AppArmor profile name: \"web\""));
  }

  @Test
  void a_container_and_its_mounts_get_the_user_namespace_of_the_sandbox() throws Exception {
    var spec = "{'hostUsers': false, 'containers': [{'name': 'c'}]}";
    var pod = pod(spec);
    var container = pod.spec().containers().get(0);
    var namespaces =
        Namespaces.of(pod.spec(), SandboxConfig.withUserNamespace(sandbox(spec), 1L << 31, 65_536), Optional.empty());
    var directory = new MountPoint("/v", "/pods/u1/x", false, false, MountPropagationMode.NONE);
    var config = new ContainerRequest(pod, container, 0, "sha256:1", Map.of(),
        List.of(directory, directory.withImage(new MountPoint.ImageSource("sha256:2", "etc")))).config(
            SecurityOptions.of(namespaces, pod, container, ROOTS, false), ContainerResources.of(pod, container, 1));
    var users = config.getLinux().getSecurityContext().getNamespaceOptions().getUsernsOptions();
    assertEquals(1L << 31, Integer.toUnsignedLong(users.getUids(0).getHostId()));
    assertEquals(users.getUidsList(), config.getMounts(0).getGidMappingsList());
    var image = config.getMounts(1);
    assertEquals(List.of("sha256:2", "etc", "", true, 0), List.of(image.getImage().getImage(),
        image.getImageSubPath(), image.getHostPath(), image.getReadonly(), image.getUidMappingsCount()));
    assertEquals("sha256:2", config.getAnnotationsOrThrow(Labels.VOLUME_IMAGES));
    assertThrows(ConfigFailure.class, () -> Namespaces.of(pod.spec(), sandbox(spec), Optional.empty()));
  }

  @ParameterizedTest
  @CsvSource({"Merge", "Strict"})
  void the_runtime_gets_the_policy_for_supplemental_groups(String policy) throws Exception {
    assertEquals(policy, security("{'securityContext': {'supplementalGroupsPolicy': '" + policy + "'},"
        + " 'containers': [{'name': 'c'}]}", ROOTS).getSupplementalGroupsPolicy().name());
  }

  @Test
  void only_the_pods_own_files_are_relabelled() throws JsonProcessingException, ConfigFailure {
    var pod = pod("{'volumes': [{'name': 's', 'secret': {}}, {'name': 'h', 'hostPath': {}}, {'name': 'v',"
        + " 'persistentVolumeClaim': {}}], 'containers': [{'name': 'c', 'volumeMounts': [{'name': 's', 'mountPath':"
        + " '/s'}, {'name': 'h', 'mountPath': 'h', 'subPath': 'etc'}, {'name': 'v', 'mountPath': '/v'}]}]}");
    var container = pod.spec().containers().get(0);
    var mounts = Stream.of("/s", "/h", "/v", "/etc/hosts")
        .map(path -> new MountPoint(path, "/pods/u1/x", false, false, MountPropagationMode.NONE)).toList();
    var config = new ContainerRequest(pod, container, 0, "sha256:1", Map.of(), mounts)
        .config(LinuxContainerSecurityContext.getDefaultInstance(), ContainerResources.of(pod, container, 1 << 30));
    assertEquals(List.of("/s", "/etc/hosts"),
        config.getMountsList().stream().filter(Mount::getSelinuxRelabel).map(Mount::getContainerPath).toList());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '"', value = {"{} | false | Unconfined", "{} | true | RuntimeDefault",
      "{'seccompProfile': {'type': 'Unconfined'}} | true | Unconfined", "{'privileged': true} | true | Unconfined"})
  void the_default_seccomp_profile_is_for_containers_that_name_none(String own, boolean enabled, ProfileType expected)
      throws JsonProcessingException, ConfigFailure {
    var pod = pod("{'containers': [{'name': 'c', 'securityContext': " + own + "}]}");
    assertEquals(expected, SecurityOptions.of(Namespaces.of(pod.spec()), pod, pod.spec().containers().get(0), ROOTS,
        enabled).getSeccomp().getProfileType());
  }

  @Test
  void a_group_comes_with_a_user_though_nobody_names_one() throws JsonProcessingException, ConfigFailure {
    var security = security("{'securityContext': {'runAsGroup': 3000}, 'containers': [{'name': 'c'}]}",
        Image.getDefaultInstance());
    assertEquals(3000, security.getRunAsGroup().getValue());
    assertTrue(security.hasRunAsUser());
  }

  @Test
  void who_must_not_be_root_is_not() {
    var spec = "{'securityContext': {'runAsNonRoot': true}, 'containers': [{'name': 'c'}]}";
    var failure = assertThrows(ConfigFailure.class, () -> security(spec, ROOTS));
    assertEquals(
        "container has runAsNonRoot and image will run as root (pod: \"p_ns(u1)\", container: c)", failure.text());
    var named = Image.newBuilder().setUsername("www-data").build();
    assertThrows(ConfigFailure.class, () -> security(spec, named));
  }

  @Test
  void a_privileged_container_sees_all_of_the_kernel() throws JsonProcessingException, ConfigFailure {
    var usual = security("{'containers': [{'name': 'c'}]}", ROOTS);
    assertTrue(usual.getMaskedPathsList().contains("/proc/kcore"));
    var privileged = security("{'containers': [{'name': 'c', 'securityContext': {'privileged': true}}]}", ROOTS);
    assertEquals(0, privileged.getMaskedPathsCount());
    assertEquals(ProfileType.Unconfined, privileged.getSeccomp().getProfileType());
  }

  @Test
  void an_images_name_says_which_registry_it_is_from() {
    assertEquals("index.docker.io", PullCredentials.registry("nginx"));
    assertEquals("index.docker.io", PullCredentials.registry("docker.io/library/nginx:1"));
    assertEquals("index.docker.io", PullCredentials.registry("somebody/nginx"));
    assertEquals("localhost:5000", PullCredentials.registry("localhost:5000/nginx"));
    assertEquals("ghcr.io", PullCredentials.registry("ghcr.io/a/b@sha256:00"));
  }

  @ParameterizedTest
  @CsvSource({"SIGUSR1, SIGNAL_SIGUSR1", "SIGRTMIN+3, SIGNAL_SIGRTMINPLUS3", "SIGRTMAX-1, SIGNAL_SIGRTMAXMINUS1",
      "'', SIGNAL_RUNTIME_DEFAULT", "SIGNONE, SIGNAL_RUNTIME_DEFAULT"})
  void the_runtime_is_told_the_signal_that_a_pod_names(String name, Signal expected)
      throws JsonProcessingException, ConfigFailure {
    var pod = pod("{'containers': [{'name': 'c', 'lifecycle': {'stopSignal': '" + name + "'}}]}");
    var container = pod.spec().containers().get(0);
    var config = new ContainerRequest(pod, container, 0, "sha256:1", Map.of(), List.of())
        .config(LinuxContainerSecurityContext.getDefaultInstance(), ContainerResources.of(pod, container, 1 << 30));
    assertEquals(expected, config.getStopSignal());
  }

  @Test
  void selinux_options_of_a_container_replace_those_of_its_pod() throws JsonProcessingException, ConfigFailure {
    var spec = "{'securityContext': {'seLinuxOptions': {'level': 's0:c1,c2'}}, 'containers': [{'name': 'c'%s}]}";
    assertEquals("s0:c1,c2",
        sandbox(spec.formatted("")).getLinux().getSecurityContext().getSelinuxOptions().getLevel());
    assertEquals("s0:c1,c2", security(spec.formatted(""), ROOTS).getSelinuxOptions().getLevel());
    var own = security(spec.formatted(", 'securityContext': {'seLinuxOptions': {'user': 'u', 'role': 'r',"
        + " 'type': 'spc_t'}}"), ROOTS).getSelinuxOptions();
    assertEquals(List.of("u", "r", "spc_t", ""), List.of(own.getUser(), own.getRole(), own.getType(), own.getLevel()));
  }
}
