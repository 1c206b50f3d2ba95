package dev.keelson.orchestrator.review;

import dev.keelson.orchestrator.authz.UserRules;
import dev.keelson.orchestrator.types.authentication.v1.UserInfo;
import dev.keelson.orchestrator.types.authorization.v1.NonResourceRule;
import dev.keelson.orchestrator.types.authorization.v1.ResourceRule;
import dev.keelson.orchestrator.types.authorization.v1.SubjectRulesReviewStatus;
import dev.keelson.orchestrator.user.User;
import java.util.List;
import java.util.TreeMap;

/** Writes the status of a review. */
final class ReviewStatuses {
  private ReviewStatuses() {}

  static UserInfo user(User user) {
    var info = UserInfo.empty().setUsername(user.name());
    if (!user.uid().isEmpty()) {
      info.setUid(user.uid());
    }
    if (!user.groups().isEmpty()) {
      info.setGroups(user.groups());
    }
    if (!user.extra().isEmpty()) {
      var extra = new TreeMap<>(user.extra());
      extra.values().removeIf(List::isEmpty);
      info.setExtra(extra);
    }
    return info;
  }

  static SubjectRulesReviewStatus rules(UserRules rules) {
    var status = SubjectRulesReviewStatus.empty();
    var resources = status.editResourceRules();
    var paths = status.editNonResourceRules();
    for (var rule : rules.rules()) {
      if (!rule.resources().isEmpty()) {
        resources.add(ResourceRule.empty().setVerbs(rule.verbs()).setApiGroups(rule.groups())
            .setResources(rule.resources()).setResourceNames(rule.names()).omitEmpty());
      }
      if (!rule.urls().isEmpty()) {
        paths.add(NonResourceRule.empty().setVerbs(rule.verbs()).setNonResourceURLs(rule.urls()));
      }
    }
    return status.setIncomplete(rules.isIncomplete()).setEvaluationError(rules.problem()).omitEmpty();
  }
}
