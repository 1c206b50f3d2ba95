package dev.keelson.etcdctl.v3.watch;

import dev.keelson.base.worker.Threads;
import dev.keelson.etcdctl.command.Arguments;
import dev.keelson.etcdctl.command.CommandLineReader;
import dev.keelson.etcdctl.command.UsageException;
import dev.keelson.etcdctl.terminal.ExitCode;
import dev.keelson.etcdctl.terminal.Failure;
import dev.keelson.etcdctl.terminal.Lines;
import dev.keelson.etcdctl.v3.kv.LineWords;
import dev.keelson.etcdctl.v3.session.Session;
import java.io.BufferedInputStream;
import java.util.ArrayList;
import java.util.List;

/**
 * {@code watch -i}: reads lines that start watches or request their progress, until the input ends. The main thread
 * reads, and each watch has a virtual thread.
 */
final class InteractiveWatch {
  private final Session session;
  private final WatchEnvironment environment;
  private final OutputLock outputLock = new OutputLock();
  private final List<ResumingWatch> watches = new ArrayList<>();

  InteractiveWatch(Session session, WatchEnvironment environment) {
    this.session = session;
    this.environment = environment;
  }

  void run() throws InterruptedException {
    session.client();
    var lines = new Lines(new BufferedInputStream(session.terminal().in()));
    while (true) {
      var line = lines.next().orElseThrow(
          () -> new Failure(ExitCode.INVALID_INPUT, "Error reading watch request line: EOF"));
      accept(line, LineWords.split(line));
    }
  }

  private void accept(String line, List<String> words) throws InterruptedException {
    if (words.isEmpty()) {
      printError("Invalid command: " + line + " (watch and progress supported)");
      return;
    }
    switch (words.getFirst()) {
      case "watch" -> watch(line, words.subList(1, words.size()));
      case "progress" -> progress();
      default -> printError("Invalid command " + line + " (only support watch)");
    }
  }

  private void watch(String line, List<String> words) throws InterruptedException {
    if (words.isEmpty() && environment.key().isEmpty()) {
      printError("Invalid command " + line + " (command type or key is not provided)");
      return;
    }
    var target = WatchTarget.of(read(words), environment);
    var watching = new ResumingWatch(session.client(), target.request(), true, session.terminal().time());
    var printer = new WatchPrinter(session, outputLock, target.execute());
    watches.add(watching);
    Threads.start("watch", () -> follow(printer, watching));
  }

  private static void follow(WatchPrinter printer, ResumingWatch watching) {
    try {
      printer.follow(watching);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private static Arguments read(List<String> words) {
    try {
      return new CommandLineReader(WatchCommand.FLAGS).read(words);
    } catch (UsageException invalid) {
      throw Failure.badArguments(invalid.text());
    }
  }

  private void progress() throws InterruptedException {
    for (var watching : watches) {
      watching.requestProgress();
    }
  }

  private void printError(String text) throws InterruptedException {
    outputLock.print(() -> session.terminal().printError(text));
  }
}
