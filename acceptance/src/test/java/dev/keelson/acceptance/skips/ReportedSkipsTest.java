package dev.keelson.acceptance.skips;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** The static classes here run only through {@link #outcomes}. */
final class ReportedSkipsTest {
  @Test
  void an_aborted_class_skips_each_of_its_tests() {
    assertEquals(List.of("Inner skipped: needs root", "plain() skipped: needs root"), outcomes(AbortedClass.class));
  }

  @Test
  void an_aborted_factory_has_one_skipped_test() {
    assertEquals(List.of("all ABORTED: needs root", "made SUCCESSFUL: "), outcomes(AbortedFactory.class));
  }

  @Test
  void so_has_a_factory_whose_set_up_was_aborted() {
    assertEquals(List.of("all ABORTED: needs root", "plain() ABORTED: needs root"), outcomes(AbortedSetUp.class));
  }

  @Test
  void a_failed_set_up_is_still_a_failure() {
    assertEquals(List.of("ReportedSkipsTest$FailedClass FAILED: broken"), outcomes(FailedClass.class));
  }

  /** Of all tests, and of the containers that did not succeed. */
  private static List<String> outcomes(Class<?> type) {
    var outcomes = new ArrayList<String>();
    var request = LauncherDiscoveryRequestBuilder.request().selectors(selectClass(type)).build();
    LauncherFactory.create().execute(request, new TestExecutionListener() {
      @Override
      public void executionSkipped(TestIdentifier test, String reason) {
        outcomes.add(test.getDisplayName() + " skipped: " + reason);
      }

      @Override
      public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (test.isTest() || result.getThrowable().isPresent()) {
          outcomes.add(test.getDisplayName() + " " + result.getStatus() + ": "
              + result.getThrowable().map(Throwable::getMessage).orElse(""));
        }
      }
    });
    return outcomes.stream().sorted().toList();
  }

  static final class AbortedClass {
    @BeforeAll
    static void start() {
      abort("needs root");
    }

    @Test
    void plain() {
      fail("it ran");
    }

    @Nested
    final class Inner {
      @Test
      void nested() {
        fail("it ran");
      }
    }
  }

  static final class AbortedFactory {
    @TestFactory
    Stream<DynamicTest> aborted() {
      return abort("needs root");
    }

    @TestFactory
    Stream<DynamicTest> other() {
      return Stream.of(DynamicTest.dynamicTest("made", () -> {}));
    }
  }

  static final class AbortedSetUp {
    @BeforeEach
    void start() {
      abort("needs root");
    }

    @Test
    void plain() {
      fail("it ran");
    }

    @TestFactory
    Stream<DynamicTest> factory() {
      return fail("it ran");
    }
  }

  static final class FailedClass {
    @BeforeAll
    static void start() {
      fail("broken");
    }

    @Test
    void plain() {
      fail("it ran");
    }
  }
}
