package dev.keelson.seeds;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs a test once for each seed, which it takes as a {@code long}. A failure names its seed. {@code -Dseed=7} replays
 * that one, and {@code -Dseeds=500} tries that many.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@ExtendWith(SeededRuns.class)
public @interface Seeds {
  /** The number of seeds, which start at 0. */
  int value();
}
