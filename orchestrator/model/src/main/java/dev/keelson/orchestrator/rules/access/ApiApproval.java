package dev.keelson.orchestrator.rules.access;

import dev.keelson.base.GoQuote;
import dev.keelson.orchestrator.value.Url;
import java.util.regex.Pattern;

/** What the annotation of a CustomResourceDefinition says about its use of a group that Kubernetes reserves. */
public enum ApiApproval {
  APPROVED("ApprovedAnnotation"),
  UNAPPROVED("UnapprovedAnnotation"),
  MISSING("MissingAnnotation"),
  INVALID("InvalidAnnotation");

  public static final String ANNOTATION = "api-approved.kubernetes.io";

  private static final Pattern PROTECTED_GROUP = Pattern.compile("(.*\\.)?(k8s|kubernetes)\\.io");

  private final String reason;

  ApiApproval(String reason) {
    this.reason = reason;
  }

  public static boolean isRequiredIn(String group) {
    return PROTECTED_GROUP.matcher(group).matches();
  }

  public static ApiApproval of(String annotation) {
    if (annotation.isEmpty()) {
      return MISSING;
    }
    if (annotation.startsWith("unapproved")) {
      return UNAPPROVED;
    }
    return Url.problems(annotation).isEmpty() && !Url.parse(annotation).host().isEmpty() ? APPROVED : INVALID;
  }

  /** The reason in the condition KubernetesAPIApprovalPolicyConformant. */
  public String reason() {
    return reason;
  }

  /** The message of that condition. A validation error has the same text. */
  public String message(String annotation) {
    var rule = "protected groups must have approval annotation \"" + ANNOTATION + "\"";
    var source = ", see https://github.com/kubernetes/enhancements/pull/1111";
    return switch (this) {
      case APPROVED -> "approved in " + annotation;
      case UNAPPROVED -> "not approved: " + GoQuote.quote(annotation);
      case MISSING -> rule + source;
      case INVALID -> rule + " with either a URL or a reason starting with \"unapproved\"" + source;
    };
  }
}
