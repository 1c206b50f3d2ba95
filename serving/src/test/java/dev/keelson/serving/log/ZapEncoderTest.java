package dev.keelson.serving.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.OutputStreamAppender;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;

final class ZapEncoderTest {
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final Logger logger = loggerTo(output);

  private static Logger loggerTo(ByteArrayOutputStream output) {
    var context = new LoggerContext();
    context.setMDCAdapter(new LogbackMDCAdapter());
    var encoder = new ZapEncoder(false);
    encoder.setContext(context);
    encoder.start();
    var appender = new OutputStreamAppender<ILoggingEvent>();
    appender.setContext(context);
    appender.setEncoder(encoder);
    appender.setOutputStream(output);
    appender.start();
    var logger = context.getLogger("name");
    logger.addAppender(appender);
    return logger;
  }

  private List<String> callers() {
    return output.toString(StandardCharsets.UTF_8).lines().map(line -> line.split("\t", -1)[2]).toList();
  }

  /** A log message that is the caller expected for it. */
  private static String here() {
    return "log/ZapEncoderTest.java:" + new Throwable().getStackTrace()[1].getLineNumber();
  }

  @Test
  void the_caller_is_the_line_that_logs_or_passes_the_logger() {
    logger.warn(here());
    new ArrayList<>(List.of(here())).forEach(logger::warn);
    Stream.of(List.of(here())).flatMap(List::stream).map(String::strip).sorted().forEach(logger::warn);
    var messages = output.toString(StandardCharsets.UTF_8).lines().map(line -> line.split("\t", -1)[3]).toList();
    assertEquals(3, messages.size());
    assertEquals(messages, callers());
  }

  @Test
  void the_logger_name_is_used_if_only_the_jdk_is_on_the_stack() {
    var message = new CompletableFuture<String>();
    var logged = message.thenAcceptAsync(logger::warn, Thread::startVirtualThread);
    message.complete("a");
    logged.join();
    assertEquals(List.of("name"), callers());
  }
}
