package dev.keelson.seeds;

import java.util.List;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.opentest4j.TestAbortedException;

/** One run of a test: passes the seed to it, and adds the seed to its failure. */
record SeededRun(long seed) implements TestTemplateInvocationContext, ParameterResolver {
  @Override
  public String getDisplayName(int ordinal) {
    return "seed " + seed;
  }

  @Override
  public List<Extension> getAdditionalExtensions() {
    TestExecutionExceptionHandler namesSeed = (_, failure) -> {
      throw withSeed(failure);
    };
    return List.of(this, namesSeed);
  }

  /** Maven's summary shows messages, but not the names of runs. A test that is skipped has not failed. */
  Throwable withSeed(Throwable failure) {
    return failure instanceof TestAbortedException
        ? failure
        : new AssertionError("replay with -Dseed=" + seed + ": " + failure, failure);
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == long.class;
  }

  @Override
  public Long resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return seed;
  }
}
