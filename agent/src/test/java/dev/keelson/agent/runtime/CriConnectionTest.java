package dev.keelson.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.keelson.agent.cri.Cri;
import dev.keelson.agent.cri.CriFailure;
import dev.keelson.agent.cri.proto.RuntimeServiceGrpc;
import dev.keelson.agent.cri.proto.StartContainerRequest;
import dev.keelson.agent.cri.proto.StartContainerResponse;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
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

  private static void start(Cri cri) {
    try {
      cri.containers().start("c");
    } catch (CriFailure failed) {
      throw new IllegalStateException(failed);
    }
  }
}
