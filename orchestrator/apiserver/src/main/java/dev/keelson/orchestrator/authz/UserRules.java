package dev.keelson.orchestrator.authz;

import java.util.ArrayList;
import java.util.List;

/**
 * All rules that apply to a user.
 *
 * @param problem why the list is incomplete; empty if it is complete
 */
public record UserRules(List<Rule> rules, String problem) {
  public UserRules {
    rules = List.copyOf(rules);
  }

  public static UserRules unknown(String why) {
    return new UserRules(List.of(), why);
  }

  public boolean isIncomplete() {
    return !problem.isEmpty();
  }

  UserRules and(UserRules other) {
    var all = new ArrayList<>(rules);
    all.addAll(other.rules);
    var separator = problem.isEmpty() || other.problem.isEmpty() ? "" : ", ";
    return new UserRules(all, problem + separator + other.problem);
  }
}
