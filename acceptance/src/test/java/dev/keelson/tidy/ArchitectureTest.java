package dev.keelson.tidy;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.keelson.base.time.SystemTime;
import java.net.URL;
import java.net.URLConnection;
import java.nio.file.CopyOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Who may know whom: api → raft → store, and each large dependency in one place. */
@AnalyzeClasses(packages = "dev.keelson", importOptions = ArchitectureTest.Product.class)
final class ArchitectureTest {
  /** Neither tests nor their fixtures. */
  static final class Product implements ImportOption {
    @Override
    public boolean includes(Location location) {
      return Predefined.DO_NOT_INCLUDE_TESTS.includes(location) && !location.contains("/orchestrator/fixture/");
    }
  }

  /** Reading any of these makes a run that no seed replays. */
  private static final Map<String, Set<String>> CLOCKS_AND_DICE = Map.of(
      "java.lang.System", Set.of("nanoTime", "currentTimeMillis"),
      "java.time.Instant", Set.of("now"),
      "java.time.Clock", Set.of("system", "systemUTC", "systemDefaultZone"),
      "java.time.InstantSource", Set.of("system"),
      "java.time.LocalDateTime", Set.of("now"),
      "java.time.ZonedDateTime", Set.of("now"),
      "java.lang.Math", Set.of("random"),
      "java.util.UUID", Set.of("randomUUID"),
      "java.util.concurrent.ThreadLocalRandom", Set.of("current"));

  @ArchTest
  static final ArchRule base_depends_only_on_the_logging_api = noClasses()
      .that().resideInAPackage("dev.keelson.base..")
      .should().dependOnClassesThat().resideOutsideOfPackages(
          "dev.keelson.base..", "java..", "org.jspecify..", "org.slf4j");

  @ArchTest
  static final ArchRule discovery_depends_on_nothing = noClasses()
      .that().resideInAPackage("dev.keelson.discovery..")
      .should().dependOnClassesThat().resideOutsideOfPackages(
          "dev.keelson.discovery..", "java..", "javax.naming..", "org.jspecify..");

  @ArchTest
  static final ArchRule the_store_depends_on_no_other_module =
      noClasses().that().resideInAPackage("dev.keelson.store..")
          .should().dependOnClassesThat().resideInAnyPackage(
              "dev.keelson.raft..", "dev.keelson.api..", "dev.keelson.serving..");

  @ArchTest
  static final ArchRule raft_does_not_depend_on_the_api =
      noClasses().that().resideInAPackage("dev.keelson.raft..")
          .should().dependOnClassesThat().resideInAnyPackage("dev.keelson.api..", "dev.keelson.serving..");

  @ArchTest
  static final ArchRule shared_server_code_depends_on_no_server = noClasses()
      .that().resideInAPackage("dev.keelson.serving..")
      .should().dependOnClassesThat().resideInAnyPackage(
          "dev.keelson.raft..", "dev.keelson.store..", "dev.keelson.api..", "dev.keelson.orchestrator..");

  @ArchTest
  static final ArchRule only_programs_and_operations_use_a_member = noClasses()
      .that().resideInAPackage("dev.keelson.orchestrator..")
      .and().resideOutsideOfPackages("dev.keelson.orchestrator.program..", "dev.keelson.orchestrator.operations..",
          "dev.keelson.orchestrator.storage.local..")
      .should().dependOnClassesThat().resideInAPackage("dev.keelson.api.etcd..");

  /** It uses the HTTP layer, and the store through an interface. */
  @ArchTest
  static final ArchRule kubernetes_does_not_depend_on_raft_and_store = noClasses()
      .that().resideInAPackage("dev.keelson.orchestrator..")
      .should().dependOnClassesThat().resideInAnyPackage("dev.keelson.raft..", "dev.keelson.store..");

  @ArchTest
  static final ArchRule the_store_and_its_api_do_not_depend_on_kubernetes = noClasses()
      .that().resideInAnyPackage("dev.keelson.store..", "dev.keelson.raft..", "dev.keelson.api..")
      .should().dependOnClassesThat().resideInAnyPackage("dev.keelson.orchestrator..");

  /**
   * Agents use the Kubernetes API like every other client. In addition, they use the HTTP client, gRPC's health
   * protocol and TLS for probes, and the acceptor for their small servers. Only the listed packages need more.
   */
  @ArchTest
  static final ArchRule agents_are_clients = noClasses()
      .that(resideInAPackage("dev.keelson.agent..").and(not(resideInAnyPackage(
          "dev.keelson.agent.program..", "dev.keelson.agent.server..", "dev.keelson.agent.node.join..",
          "dev.keelson.agent.pod.staticpod..", "dev.keelson.agent.runtime.registry..",
          "dev.keelson.agent.runtime.containerd.."))))
      .should().dependOnClassesThat(resideInAPackage("dev.keelson..").and(not(resideInAnyPackage(
          "dev.keelson.agent..", "dev.keelson.serving.accept..", "dev.keelson.serving.http.tls..",
          "dev.keelson.serving.http", "dev.keelson.serving.http.client..",
          "dev.keelson.api.proto.health..", "dev.keelson.base..", "dev.keelson.serving.metrics..",
          "dev.keelson.orchestrator.client..", "dev.keelson.orchestrator.value..", "dev.keelson.orchestrator.status..",
          "dev.keelson.orchestrator.selector..", "dev.keelson.orchestrator.object..",
          "dev.keelson.orchestrator.pod..", "dev.keelson.orchestrator.release..",
          "dev.keelson.orchestrator.types..", "dev.keelson.orchestrator.view..",
          "dev.keelson.orchestrator.volume..", "dev.keelson.orchestrator.fencing..",
          "dev.keelson.orchestrator.replication"))));

  /** The TLS package can accept any certificate, so its use is restricted. */
  @ArchTest
  static final ArchRule only_probes_servers_and_joining_nodes_use_http_and_tls_directly = noClasses()
      .that(resideInAPackage("dev.keelson.agent..").and(not(resideInAnyPackage(
          "dev.keelson.agent.pod.probe.wire..", "dev.keelson.agent.server..", "dev.keelson.agent.node.join.."))))
      .should().dependOnClassesThat(resideInAnyPackage(
          "dev.keelson.serving.http", "dev.keelson.serving.http.client..", "dev.keelson.serving.http.tls..")
          .and(not(simpleName("HostAddress"))));

  @ArchTest
  static final ArchRule controllers_do_not_depend_on_the_api_server = usesOnlySharedModules("controllers");

  @ArchTest
  static final ArchRule the_scheduler_does_not_depend_on_the_api_server = usesOnlySharedModules("scheduler|cel");

  @ArchTest
  static final ArchRule cel_does_not_depend_on_its_users = usesOnlySharedModules("cel");

  @ArchTest
  static final ArchRule agents_do_not_depend_on_the_api_server = usesOnlySharedModules("agent");

  @ArchTest
  static final ArchRule the_model_does_not_depend_on_its_users = noClasses()
      .that(inModules("model"))
      .should().dependOnClassesThat(resideInAPackage("dev.keelson..").and(not(inModules("model|base"))));

  /** The model is compiled with the generator on its class path, but the generator is not shipped. */
  @ArchTest
  static final ArchRule nothing_depends_on_the_generator =
      onlyIn("dev.keelson.orchestrator.generator..", "dev.keelson.orchestrator.generator..");

  /** Other packages that need the runtime declare an interface for it. */
  @ArchTest
  static final ArchRule only_cri_and_runtime_use_the_messages_of_the_container_runtime =
      onlyIn("dev.keelson.agent.runtime.cri..", "dev.keelson.agent.runtime.cri..", "dev.keelson.agent.runtime",
          "dev.keelson.agent.runtime.config", "dev.keelson.agent.runtime.container", "dev.keelson.agent.runtime.image",
          "dev.keelson.agent.program..");

  @ArchTest
  static final ArchRule only_setup_and_the_product_depend_on_the_agent = noClasses()
      .that().resideOutsideOfPackages("dev.keelson.agent..", "dev.keelson.setup..", "dev.keelson.dist..")
      .should().dependOnClassesThat().resideInAPackage("dev.keelson.agent..");

  /** So the life cycle can be tested as a pure function. */
  @ArchTest
  static final ArchRule the_life_cycle_of_pods_depends_neither_on_nodes_nor_on_clients = noClasses()
      .that().resideInAnyPackage(
          "dev.keelson.agent.pod", "dev.keelson.agent.pod.spec", "dev.keelson.agent.pod.status")
      .should().dependOnClassesThat().resideInAnyPackage("dev.keelson.agent.node..", "dev.keelson.agent.hollow..",
          "dev.keelson.agent.program..", "dev.keelson.orchestrator.client..");

  @ArchTest
  static final ArchRule only_the_engine_uses_rocksdb = onlyIn("org.rocksdb..", "dev.keelson.store.engine..");

  @ArchTest
  static final ArchRule only_the_raft_module_uses_ratis = onlyIn("org.apache.ratis..", "dev.keelson.raft..");

  @ArchTest
  static final ArchRule only_packages_for_keys_use_bouncycastle =
      onlyIn("org.bouncycastle..", "dev.keelson.orchestrator.pki..", "dev.keelson.api.etcd.tls..",
          "dev.keelson.api.etcd.auth..");

  @ArchTest
  static final ArchRule only_the_codec_uses_snakeyaml = onlyIn("org.yaml..", "dev.keelson.orchestrator.codec..");

  @ArchTest
  static final ArchRule only_authentication_uses_jose =
      onlyIn("com.nimbusds..", "dev.keelson.orchestrator.authn..", "dev.keelson.api.etcd.auth..");

  @ArchTest
  static final ArchRule only_the_package_cel_uses_cel =
      onlyIn("dev.cel..", "dev.keelson.orchestrator.cel..");

  /**
   * The HTTP layer, which gRPC is a part of. Besides it, members have a protocol of their own between them, which
   * copies no entry; and container runtimes and KMS plugins listen on Unix sockets, for which gRPC's client needs
   * Netty's channels.
   */
  @ArchTest
  static final ArchRule only_the_http_layer_and_connections_between_processes_use_netty =
      onlyIn("io.netty..", "dev.keelson.serving.http..", "dev.keelson.serving.grpc..", "dev.keelson.api.etcd..",
          "dev.keelson.raft.wire..", "dev.keelson.agent.grpc", "dev.keelson.orchestrator.storage.kms..");

  @ArchTest
  static final ArchRule only_the_package_dns_uses_dnsjava =
      onlyIn("org.xbill.DNS..", "dev.keelson.agent.network.dns..");

  @ArchTest
  static final ArchRule only_targets_of_notifications_use_the_mail_library =
      onlyIn("jakarta.mail..", "dev.keelson.orchestrator.operations.notify.delivery..");

  @ArchTest
  static final ArchRule only_the_package_s3_uses_the_aws_client =
      onlyIn("com.github.davidmoten..", "dev.keelson.orchestrator.operations.backup.s3..");

  @ArchTest
  static final ArchRule only_the_package_containerd_reads_toml =
      onlyIn("com.fasterxml.jackson.dataformat.toml..", "dev.keelson.agent.runtime.containerd..");

  /** Large responses are written into Netty's buffers piece by piece. */
  @ArchTest
  static final ArchRule services_of_etcd_use_only_buffers_of_netty = noClasses()
      .that().resideInAPackage("dev.keelson.api.etcd..")
      .should().dependOnClassesThat(resideInAPackage("io.netty..").and(not(resideInAPackage("io.netty.buffer.."))));

  /**
   * Keys, values and environments are bytes, which generated messages hold as protobuf's own type. So it is known where
   * such messages are made or read: by etcd's services and its clients, and for container runtimes. The store and the
   * Raft log have encodings of their own, and Kubernetes' protobuf is written by the schema.
   */
  @ArchTest
  static final ArchRule only_the_services_and_clients_of_etcd_and_container_runtimes_use_protobuf =
      onlyIn("com.google.protobuf..", "dev.keelson.api.proto..", "dev.keelson.serving.grpc.message..",
          "dev.keelson.api.etcd..", "dev.keelson.etcdctl.grpc..", "dev.keelson.etcdctl.v3..",
          "dev.keelson.orchestrator.storage.etcd..", "dev.keelson.agent.runtime.cri..", "dev.keelson.agent.runtime",
          "dev.keelson.agent.runtime.config", "dev.keelson.agent.runtime.container", "dev.keelson.agent.runtime.image",
          "dev.keelson.agent.csi..", "dev.keelson.dist.training",
          "dev.keelson.agent.plugin..", "dev.keelson.agent.device..", "dev.keelson.orchestrator.storage.kms..");

  /** The store's errors are gRPC's, wherever the store runs. Probes may ask by gRPC's health protocol. */
  @ArchTest
  static final ArchRule only_the_api_of_etcd_and_clients_of_grpc_servers_use_grpc =
      onlyIn("io.grpc..", "dev.keelson.api..", "dev.keelson.serving.grpc..", "dev.keelson.serving.http.server",
          "dev.keelson.orchestrator.storage..", "dev.keelson.agent.runtime.cri..", "dev.keelson.agent.grpc",
          "dev.keelson.agent.csi..", "dev.keelson.dist.training",
          "dev.keelson.agent.plugin..", "dev.keelson.agent.device..", "dev.keelson.agent.pod.probe.wire..");

  /**
   * A joining node has no credentials for the Kubernetes client yet. Probes, webhooks and the relay use {@code
   * serving.http.client}: they need upgrades, checked addresses, or headers that Java's client does not allow.
   */
  @ArchTest
  static final ArchRule only_clients_of_the_kubernetes_api_use_javas_http_client =
      onlyIn("java.net.http..", "dev.keelson.dist.training..",
          "dev.keelson.orchestrator.client.https..", "dev.keelson.orchestrator.client.join..");

  /** Use {@code serving.http.client}. OpenJars sends no request: it opens the URLs of the class path. */
  @ArchTest
  static final ArchRule nothing_uses_url_connections = noClasses()
      .that().doNotHaveFullyQualifiedName("dev.keelson.orchestrator.upgrade.OpenJars")
      .should().dependOnClassesThat().areAssignableTo(URLConnection.class)
      .orShould().callMethod(URL.class, "openStream");

  @ArchTest
  static final ArchRule etcdctl_shares_only_messages_texts_and_discovery_with_the_server = noClasses()
      .that().resideInAPackage("dev.keelson.etcdctl..")
      .should().dependOnClassesThat(resideInAPackage("dev.keelson..")
          .and(not(resideInAPackage("dev.keelson.etcdctl..")))
          .and(not(resideInAnyPackage("dev.keelson.api.proto..", "dev.keelson.base..", "dev.keelson.discovery.."))));

  @ArchTest
  static final ArchRule etcdctl_v2_does_not_depend_on_v3 = noClasses()
      .that().resideInAPackage("dev.keelson.etcdctl.v2..")
      .should().dependOnClassesThat().resideInAnyPackage("dev.keelson.etcdctl.v3..");

  @ArchTest
  static final ArchRule packages_form_no_cycles = slices().matching("dev.keelson.(**)").should().beFreeOfCycles();

  @ArchTest
  static final ArchRule only_system_time_reads_the_clock = noClasses()
      .that().doNotBelongToAnyOf(SystemTime.class).should().accessTargetWhere(readsClockOrDice());

  @ArchTest
  static void only_listed_classes_start_their_own_threads_or_sleep(JavaClasses product) {
    var exempt = OwnThreads.exempt();
    noClasses().that().resideOutsideOfPackage("dev.keelson.base.worker")
        .and(describe("are not in " + OwnThreads.LIST, type -> !exempt.contains(OwnThreads.fileOf(type))))
        .should().accessTargetWhere(OwnThreads.threadOrSleep()).check(product);
  }

  @ArchTest
  static void every_listed_class_still_has_its_own_thread_or_sleep(JavaClasses product) {
    var found = product.stream()
        .filter(type -> type.getAccessesFromSelf().stream().anyMatch(OwnThreads.threadOrSleep()))
        .map(OwnThreads::fileOf).toList();
    assertEquals(List.of(), OwnThreads.exempt().stream().filter(name -> !found.contains(name)).toList(),
        "remove these from " + OwnThreads.LIST);
  }

  @ArchTest
  static final ArchRule the_agent_is_wired_with_a_clock_that_never_goes_back = noClasses()
      .that(resideInAPackage("dev.keelson.agent.program..").and(not(named("ForwardClock"))))
      .should().dependOnClassesThat().belongToAnyOf(SystemTime.class);

  @ArchTest
  static final ArchRule one_converter_reads_duration_flags = methods()
      .that().haveName("convert").and().haveRawReturnType(Duration.class)
      .should().beDeclaredIn("dev.keelson.serving.flag.DurationConverter");

  /** Use {@code GoDuration}. The schedules of stored CronJobs keep the syntax that they were accepted with. */
  @ArchTest
  static final ArchRule durations_have_the_syntax_of_go = noClasses()
      .that().doNotHaveFullyQualifiedName("dev.keelson.orchestrator.controller.cron.Timetable")
      .should().callMethod(Duration.class, "parse", CharSequence.class);

  /** The protocols of the other classes prescribe SHA-1, SHA-512 or MD5. */
  @ArchTest
  static final ArchRule one_class_sets_up_sha256 = noClasses()
      .that(not(named("Sha256", "MemberIds", "http.Handshake", "discovery.EncodedDiscovery", "S3Requests")))
      .should().callMethod(MessageDigest.class, "getInstance", String.class);

  @ArchTest
  static final ArchRule one_class_replaces_files = noClasses()
      .that(not(named("file.AtomicFile",
          // These move directories, symbolic links or logs.
          "NewMember", "checkpoint.Staging", "StoreDirectory", "install.Replacement", "CniDirectories",
          "VersionedFiles", "LogRotation", "RotatingFile", "DamagedMember",
          // These files need not survive a power cut, and are written too often for a sync.
          "oci.ScratchDirectory", "VisibleFiles", "UnsentReports")))
      .should().callMethod(Files.class, "move", Path.class, Path.class, CopyOption[].class);

  /** The other classes check files whose paths they know. */
  @ArchTest
  static final ArchRule one_class_searches_the_path = noClasses()
      .that(not(named("SearchPath", "CniDirectories", "CniPlugins", "EtcdImage", "KubectlCommand",
          "machine.HostInspector")))
      .should().callMethod(Files.class, "isExecutable", Path.class);

  private static ArchRule usesOnlySharedModules(String modules) {
    return noClasses().that(inModules(modules)).should().dependOnClassesThat(
        resideInAPackage("dev.keelson.orchestrator..").and(not(inModules(modules + "|model|pki|client|protocols"))));
  }

  /** The classes of Maven modules, in their jars or build directories. The modules are separated by {@code |}. */
  private static DescribedPredicate<JavaClass> inModules(String modules) {
    var place = Pattern.compile("/(keelson-(" + modules + ")-[^/]*\\.jar!|(" + modules + ")/target/classes)/");
    return describe("are in " + modules, type -> type.getBaseComponentType().getSource()
        .filter(source -> place.matcher(source.getUri().toString()).find()).isPresent());
  }

  /** The classes whose qualified names end like this, and their nested classes. */
  private static DescribedPredicate<JavaClass> named(String... names) {
    return describe(String.join(", ", names),
        type -> Stream.of(names).anyMatch(name -> (type.getName() + "$").contains("." + name + "$")));
  }

  private static ArchRule onlyIn(String dependency, String... homes) {
    return noClasses().that().resideOutsideOfPackages(homes)
        .should().dependOnClassesThat().resideInAPackage(dependency);
  }

  private static DescribedPredicate<JavaAccess<?>> readsClockOrDice() {
    return describe("the clock or an unseeded random source", access -> CLOCKS_AND_DICE
        .getOrDefault(access.getTargetOwner().getFullName(), Set.of())
        .contains(access.getTarget().getName()));
  }
}
