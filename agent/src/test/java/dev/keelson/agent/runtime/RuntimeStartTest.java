package dev.keelson.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.cgroup.CgroupDriver;
import dev.keelson.agent.runtime.cri.Cri;
import dev.keelson.agent.runtime.cri.proto.LinuxRuntimeConfiguration;
import dev.keelson.agent.runtime.cri.proto.RuntimeConfigRequest;
import dev.keelson.agent.runtime.cri.proto.RuntimeConfigResponse;
import dev.keelson.agent.runtime.cri.proto.RuntimeServiceGrpc.RuntimeServiceImplBase;
import dev.keelson.agent.runtime.cri.proto.StatusRequest;
import dev.keelson.agent.runtime.cri.proto.StatusResponse;
import dev.keelson.agent.runtime.cri.proto.VersionRequest;
import dev.keelson.agent.runtime.cri.proto.VersionResponse;
import dev.keelson.serving.lifecycle.Closer;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What the agent learns from a runtime before it starts pods. */
final class RuntimeStartTest {
  private final Closer parts = new Closer();

  @TempDir
  private Path directory;

  @AfterEach
  void close() throws Exception {
    parts.close();
  }

  private Cri connect(RuntimeServiceImplBase runtime) throws IOException {
    var socket = directory.resolve("cri.sock");
    parts.add(new FakeRuntime(socket, runtime));
    return parts.add(Cri.open(socket));
  }

  @Test
  void a_runtime_without_cri_ends_the_wait() throws IOException {
    var cri = connect(new RuntimeServiceImplBase() {});
    var failure = assertThrows(IOException.class,
        () -> RuntimeStart.await(cri, Path.of("/c.sock"), Optional.empty(), InstantSource.system())).toString();
    assertTrue(failure.contains("/c.sock does not serve CRI v1") && failure.contains("disabled_plugins"), failure);
  }

  @Test
  void an_own_containerd_that_cannot_load_its_files_has_a_remedy() throws IOException {
    var cri = connect(new RuntimeServiceImplBase() {});
    var failure = assertThrows(IOException.class, () ->
        RuntimeStart.await(cri, Path.of("/c.sock"), Optional.of(Path.of("/d")), InstantSource.system())).toString();
    assertTrue(failure.contains("see /d/containerd.log") && failure.contains("rename /d/containerd and"), failure);
  }

  @Test
  void a_long_outage_is_reported_and_outlasted() throws Exception {
    var seconds = new AtomicInteger();
    var requestTimes = List.of(1, 86_400, 86_401).iterator();
    var cri = connect(new RuntimeServiceImplBase() {
      @Override
      public void version(VersionRequest request, StreamObserver<VersionResponse> response) {
        if (requestTimes.hasNext()) {
          seconds.set(requestTimes.next());
          response.onError(Status.UNAVAILABLE.withDescription("starting").asRuntimeException());
        } else {
          response.onNext(VersionResponse.newBuilder().setRuntimeName("fake").build());
          response.onCompleted();
        }
      }
    });
    var errors = new ArrayList<String>();
    assertEquals("fake", RuntimeStart.await(cri, Path.of("/c.sock"), Optional.empty(),
        () -> Instant.ofEpochSecond(seconds.get()), errors::add).getRuntimeName());
    assertEquals(List.of("Failed to reach the container runtime at /c.sock for 86400 s; will keep trying: starting;"
        + " start the runtime, or correct --runtime-endpoint"), errors);
  }

  @ParameterizedTest
  @EnumSource
  void containerd_2_reports_its_driver(CgroupDriver driver) throws Exception {
    var cri = connect(new RuntimeServiceImplBase() {
      @Override
      public void runtimeConfig(RuntimeConfigRequest request, StreamObserver<RuntimeConfigResponse> response) {
        response.onNext(RuntimeConfigResponse.newBuilder().setLinux(LinuxRuntimeConfiguration.newBuilder()
            .setCgroupDriverValue(driver == CgroupDriver.SYSTEMD ? 0 : 1)).build());
        response.onCompleted();
      }
    });
    assertEquals(Optional.of(driver), RuntimeCgroupDriver.of(cri));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
      {'runc': {'options': {'SystemdCgroup': true}}}                       | SYSTEMD
      {'runc': {'options': {'SystemdCgroup': false}}}                      | CGROUPFS
      {'runc': {'options': null}, 'x': {'options': {'SystemdCgroup': true}}} | CGROUPFS
      {}                                                                   |
      no JSON                                                              |
      """)
  void containerd_1_has_it_in_its_verbose_status(String runtimes, @Nullable CgroupDriver driver) throws Exception {
    var config = "{'containerd': {'defaultRuntimeName': 'runc', 'runtimes': " + runtimes + "}, 'systemdCgroup': false}";
    var cri = connect(new RuntimeServiceImplBase() {
      @Override
      public void status(StatusRequest request, StreamObserver<StatusResponse> response) {
        var status = StatusResponse.newBuilder();
        response.onNext((request.getVerbose() ? status.putInfo("config", config.replace('\'', '"')) : status).build());
        response.onCompleted();
      }
    });
    assertEquals(Optional.ofNullable(driver), RuntimeCgroupDriver.of(cri));
  }
}
