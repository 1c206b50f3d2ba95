package dev.keelson.bench.profile;

import dev.keelson.bench.peer.Jcmd;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordedFrame;
import jdk.jfr.consumer.RecordingFile;

/** Samples the CPU time of a running JVM with Java Flight Recorder. */
final class FlightRecording {
  private static final String SAMPLE = "jdk.CPUTimeSample";

  private final long pid;

  private FlightRecording(long pid) {
    this.pid = pid;
  }

  /** One stack sample, with the class of each frame, innermost first. */
  record Sample(long thread, String threadName, List<String> classes) {}

  static FlightRecording start(long pid) throws IOException, InterruptedException {
    Jcmd.run(pid, "JFR.start", "name=bench", SAMPLE + "#enabled=true", SAMPLE + "#throttle=5ms");
    return new FlightRecording(pid);
  }

  List<Sample> stop() throws IOException, InterruptedException {
    var file = Files.createTempFile("profile", ".jfr");
    try {
      Jcmd.run(pid, "JFR.stop", "name=bench", "filename=" + file);
      return RecordingFile.readAllEvents(file).stream()
          .filter(event -> event.getEventType().getName().equals(SAMPLE)).map(FlightRecording::sample).toList();
    } finally {
      Files.deleteIfExists(file);
    }
  }

  private static Sample sample(RecordedEvent event) {
    var stack = event.getStackTrace();
    var thread = event.getThread("eventThread");
    List<RecordedFrame> frames = stack == null ? List.of() : stack.getFrames();
    return new Sample(thread == null ? 0 : thread.getOSThreadId(),
        thread == null || thread.getJavaName() == null ? "" : thread.getJavaName(),
        frames.stream().map(frame -> frame.getMethod().getType().getName()).toList());
  }
}
