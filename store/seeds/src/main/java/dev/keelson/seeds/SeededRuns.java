package dev.keelson.seeds;

import java.util.Properties;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;

/** Chooses the seeds of a test with {@link Seeds}. */
final class SeededRuns implements TestTemplateInvocationContextProvider {
  @Override
  public boolean supportsTestTemplate(ExtensionContext context) {
    return true;
  }

  @Override
  public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
    int usual = context.getRequiredTestMethod().getAnnotation(Seeds.class).value();
    return seeds(usual, System.getProperties()).mapToObj(SeededRun::new);
  }

  static LongStream seeds(int usual, Properties asked) {
    var replay = asked.getProperty("seed");
    return replay != null
        ? LongStream.of(Long.parseLong(replay))
        : LongStream.range(0, Long.parseLong(asked.getProperty("seeds", Integer.toString(usual))));
  }
}
