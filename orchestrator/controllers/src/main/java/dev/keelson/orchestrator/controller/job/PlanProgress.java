package dev.keelson.orchestrator.controller.job;

import java.util.Optional;

/**
 * How much of a plan was executed.
 *
 * @param failure the error that stopped the execution
 */
record PlanProgress(int created, int deleted, int deletedReady, Optional<RuntimeException> failure) {
  static final PlanProgress NONE = new PlanProgress(0, 0, 0, Optional.empty());
}
