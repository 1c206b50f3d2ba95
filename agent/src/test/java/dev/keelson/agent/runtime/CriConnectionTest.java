package dev.keelson.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.keelson.agent.runtime.cri.Cri;
import dev.keelson.agent.runtime.cri.CriFailure;
import dev.keelson.agent.runtime.cri.proto.ListContainersRequest;
import dev.keelson.agent.runtime.cri.proto.ListContainersResponse;
import dev.keelson.agent.runtime.cri.proto.PodSandboxConfig;
import dev.keelson.agent.runtime.cri.proto.RunPodSandboxRequest;
import dev.keelson.agent.runtime.cri.proto.RunPodSandboxResponse;
import dev.keelson.agent.runtime.cri.proto.RuntimeServiceGrpc;
import dev.keelson.agent.runtime.cri.proto.StartContainerRequest;
import dev.keelson.agent.runtime.cri.proto.StartContainerResponse;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

final class CriConnectionTest {
  @Test
  void connecting_is_nothing_to_complain_of(@TempDir Path directory) throws Exception {
    var netty = (Logger) LoggerFactory.getLogger("io.netty");
    var reported = new ListAppender<ILoggingEvent>();
    reported.start();
    netty.addAppender(reported);
    try (var runtime = new FakeRuntime(directory.resolve("cri.sock"), 1, 0);
        var cri = Cri.open(directory.resolve("cri.sock"))) {
      assertEquals(List.of(), cri.sandboxes().list());
      assertEquals(0, runtime.size());
    } finally {
      netty.detachAppender(reported);
    }
    assertEquals(List.of(),
        List.copyOf(reported.list).stream().filter(each -> each.getLevel().isGreaterOrEqual(Level.WARN))
        .map(ILoggingEvent::getFormattedMessage).toList());
  }

  @Test
  void the_image_of_a_container_is_known_by_its_id_where_the_runtime_has_one(@TempDir Path directory) throws Exception {
    var listed = ListContainersResponse.newBuilder();
    listed.addContainersBuilder().setImageRef("r.example/app@sha256:2").setImageId("of-cri-o");
    listed.addContainersBuilder().setImageRef("sha256:of-containerd-1");
    var service = new RuntimeServiceGrpc.RuntimeServiceImplBase() {
      @Override
      public void listContainers(ListContainersRequest request, StreamObserver<ListContainersResponse> caller) {
        caller.onNext(listed.build());
        caller.onCompleted();
      }
    };
    try (var _ = new FakeRuntime(directory.resolve("cri.sock"), service);
        var cri = Cri.open(directory.resolve("cri.sock"))) {
      assertEquals(List.of("of-cri-o", "sha256:of-containerd-1"),
          new CriContents(cri, directory, "pause", Set::of).containers().stream()
              .flatMap(container -> container.imageIds().stream()).toList());
      assertEquals(Optional.empty(), cri.runtimeConfig());
    }
  }

  /** Answers nothing by itself. */
  private static final class SlowStarts extends RuntimeServiceGrpc.RuntimeServiceImplBase {
    private final BlockingQueue<StreamObserver<StartContainerResponse>> waiting = new LinkedBlockingQueue<>();

    @Override
    public void startContainer(StartContainerRequest request, StreamObserver<StartContainerResponse> caller) {
      waiting.add(caller);
    }
  }

  @Test
  void a_runtime_is_not_asked_for_everything_at_once(@TempDir Path directory) throws Exception {
    int bound = Math.max(4, 2 * Runtime.getRuntime().availableProcessors());
    int asked = Math.max(100, 2 * bound);
    int most = 0;
    var starts = new SlowStarts();
    try (var runtime = new FakeRuntime(directory.resolve("cri.sock"), starts);
        var cri = Cri.open(directory.resolve("cri.sock"));
        var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var begun = new CountDownLatch(asked);
      for (int i = 0; i < asked; i++) {
        threads.execute(() -> {
          begun.countDown();
          start(cri);
        });
      }
      begun.await();
      for (int i = 0; i < asked; i++) {
        while (starts.waiting.size() < Math.min(bound, asked - i)) {
          Thread.onSpinWait();
        }
        most = Math.max(most, starts.waiting.size());
        var first = starts.waiting.take();
        first.onNext(StartContainerResponse.getDefaultInstance());
        first.onCompleted();
      }
      assertEquals(0, runtime.size());
    }
    assertEquals(bound, most);
  }

  /** Answers nothing by itself, and keeps the kind and the caller of each request. */
  private static final class SlowPods extends RuntimeServiceGrpc.RuntimeServiceImplBase {
    private final BlockingQueue<Map.Entry<String, StreamObserver<?>>> waiting = new LinkedBlockingQueue<>();

    @Override
    public void runPodSandbox(RunPodSandboxRequest request, StreamObserver<RunPodSandboxResponse> caller) {
      waiting.add(Map.entry("sandbox", caller));
    }

    @Override
    public void startContainer(StartContainerRequest request, StreamObserver<StartContainerResponse> caller) {
      waiting.add(Map.entry("container", caller));
    }
  }

  @Test
  void the_start_of_a_container_overtakes_a_backlog_of_sandboxes(@TempDir Path directory) throws Exception {
    int bound = Math.max(4, 2 * Runtime.getRuntime().availableProcessors());
    int backlog = 10;
    var pods = new SlowPods();
    try (var _ = new FakeRuntime(directory.resolve("cri.sock"), pods);
        var cri = Cri.open(directory.resolve("cri.sock"))) {
      Callable<?> sandbox = () -> cri.sandboxes().run(PodSandboxConfig.getDefaultInstance(), "");
      var calls = new ArrayDeque<StreamObserver<?>>();
      for (int i = 0; i < bound; i++) {
        Thread.startVirtualThread(new FutureTask<>(sandbox));
        calls.add(pods.waiting.take().getValue());
      }
      for (int i = 0; i < backlog; i++) {
        runUntilBlocked(sandbox);
      }
      runUntilBlocked(Executors.callable(() -> start(cri)));
      var order = new ArrayList<String>();
      for (int i = 0; i <= backlog; i++) {
        calls.remove().onError(Status.ABORTED.asRuntimeException());
        var next = pods.waiting.take();
        order.add(next.getKey());
        calls.add(next.getValue());
      }
      assertEquals(1, order.indexOf("container"), order::toString);
    }
  }

  private static void runUntilBlocked(Callable<?> call) {
    var thread = Thread.startVirtualThread(new FutureTask<>(call));
    while (thread.getState() != Thread.State.WAITING) {
      Thread.onSpinWait();
    }
  }

  private static void start(Cri cri) {
    try {
      cri.containers().start("c");
    } catch (CriFailure failed) {
      throw new IllegalStateException(failed);
    }
  }
}
