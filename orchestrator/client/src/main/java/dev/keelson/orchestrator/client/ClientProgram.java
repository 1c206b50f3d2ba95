package dev.keelson.orchestrator.client;

import dev.keelson.base.Causes;
import dev.keelson.base.UserError;
import dev.keelson.base.worker.Threads;
import dev.keelson.serving.lifecycle.Closer;
import dev.keelson.serving.log.Logs;
import dev.keelson.serving.memory.Footprint;
import dev.keelson.serving.memory.Headroom;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a program that is a client of the API until a signal ends it. */
public final class ClientProgram {
  private static final Logger LOG = LoggerFactory.getLogger(ClientProgram.class);

  @FunctionalInterface
  public interface Start {
    /** Everything that must be closed is added to {@code parts}. An IOException ends the program with its message. */
    void start(Closer parts) throws Exception;
  }

  private ClientProgram() {}

  /** Returns an exit code if the start fails, and otherwise never returns. */
  public static int run(Start start) throws Exception {
    return run("info", start);
  }

  public static int run(String logLevel, Start start) throws Exception {
    Logs.start(logLevel, List.of("stderr"), true);
    Footprint.limit(Footprint.Profile.CLIENT);
    Headroom.maintain();
    var parts = new Closer();
    Runtime.getRuntime().addShutdownHook(Threads.platformFactory("stop").newThread(parts::close));
    try {
      start.start(parts);
      LOG.info("started");
    } catch (IOException | UserError refused) {
      LOG.error("{}", Causes.of(refused));
      return 1;
    }
    new CountDownLatch(1).await();
    return 0;
  }
}
