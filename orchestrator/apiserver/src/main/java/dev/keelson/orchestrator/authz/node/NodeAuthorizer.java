package dev.keelson.orchestrator.authz.node;

import dev.keelson.base.GoQuote;
import dev.keelson.orchestrator.authz.Attributes;
import dev.keelson.orchestrator.authz.Authorizer;
import dev.keelson.orchestrator.authz.BootstrapPolicy;
import dev.keelson.orchestrator.authz.Decision;
import dev.keelson.orchestrator.authz.RbacKind;
import dev.keelson.orchestrator.authz.Rule;
import dev.keelson.orchestrator.authz.UserRules;
import dev.keelson.orchestrator.client.files.FileCatalog;
import dev.keelson.orchestrator.client.files.FileClient;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.rbac.v1.ClusterRole;
import dev.keelson.orchestrator.user.Names;
import dev.keelson.orchestrator.user.User;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Allows nodes what they need for themselves and their pods, and no other secret data (mode Node; messages are those of
 * kube-apiserver's node authorizer).
 */
public final class NodeAuthorizer implements Authorizer {
  private static final Set<String> READ_VERBS = Set.of("get", "list", "watch");
  private static final Set<String> CRUD_VERBS = Set.of("get", "create", "update", "patch", "delete");
  private static final Set<String> UPDATE_VERBS = Set.of("update", "patch");
  private static final String LEASES_NAMESPACE = "kube-node-lease";
  private static final Pattern SHARED_FILE = Pattern.compile(FileClient.PATH + "[0-9a-f]{64}");

  /** Means that no rule matches the request; the decision then gives no reason. */
  private static final String NO_RULE = "?";

  private final NodeIndex index;
  private final List<Rule> rules;

  /** Takes the permissions common to all nodes from the ClusterRole {@code system:node}, which has no binding. */
  public NodeAuthorizer(NodeIndex index) {
    this.index = index;
    this.rules = BootstrapPolicy.load().stream()
        .filter(item -> item.kind() == RbacKind.CLUSTER_ROLE)
        .filter(item -> item.object().name().equals("system:node"))
        .flatMap(item -> Rule.allOf(ClusterRole.of(item.object().json())).stream())
        .toList();
  }

  @Override
  public Decision decide(Attributes attributes) {
    if (!isNode(attributes.user())) {
      return Decision.noOpinion();
    }
    var node = attributes.user().name().substring(Names.NODE_PREFIX.length());
    if (node.isEmpty()) {
      return Decision.noOpinion("unknown node for user " + GoQuote.quote(attributes.user().name()));
    }
    if (readsSharedFiles(attributes)) {
      return Decision.allow("");
    }
    var denialReason = attributes.isResource() ? denialReason(attributes, node) : checkStaticRules(attributes);
    return denialReason.isEmpty() ? Decision.allow("")
        : Decision.noOpinion(denialReason.equals(NO_RULE) ? "" : denialReason);
  }

  @Override
  public UserRules rules(User user, String namespace) {
    return isNode(user)
        ? UserRules.unknown("node authorizer does not support user rule resolution")
        : new UserRules(List.of(), "");
  }

  private static boolean isNode(User user) {
    return user.name().startsWith(Names.NODE_PREFIX) && user.isIn(Names.NODES);
  }

  /** Every node gets the images and packages that an administrator has given to the servers. */
  private static boolean readsSharedFiles(Attributes wanted) {
    if (!wanted.isResource()) {
      return wanted.verb().equals("get") && SHARED_FILE.matcher(wanted.path()).matches();
    }
    return READ_VERBS.contains(wanted.verb()) && wanted.group().isEmpty() && wanted.resourceAndSub()
        .equals("configmaps") && FileCatalog.KEY.equals(new ObjectKey(wanted.namespace(), wanted.name()));
  }

  /** Returns why the request is not allowed; empty if it is allowed. The check methods below do the same. */
  private String denialReason(Attributes wanted, String node) {
    return switch (wanted.group() + "/" + wanted.resource()) {
      case "/nodes" -> checkNode(wanted, node);
      case "/pods" -> checkPod(wanted, node);
      case "/secrets", "/configmaps" -> checkRead(wanted, node);
      case "/persistentvolumeclaims" ->
          wanted.subresource().equals("status") ? checkStatus(wanted, node) : checkGet(wanted, node);
      case "/persistentvolumes", "storage.k8s.io/volumeattachments", "resource.k8s.io/resourceclaims" ->
          checkGet(wanted, node);
      case "/serviceaccounts" -> checkTokenRequest(wanted, node);
      case "coordination.k8s.io/leases" -> checkLease(wanted, node);
      case "storage.k8s.io/csinodes" -> checkCsiNode(wanted, node);
      case "resource.k8s.io/resourceslices" -> checkSlice(wanted, node);
      default -> checkStaticRules(wanted);
    };
  }

  private String checkStaticRules(Attributes wanted) {
    return rules.stream().anyMatch(rule -> rule.allows(wanted)) ? "" : NO_RULE;
  }

  /** The name is compared, not looked up: kubelets read their node before it exists. */
  private String checkNode(Attributes wanted, String node) {
    if (!READ_VERBS.contains(wanted.verb()) || !wanted.subresource().isEmpty() || wanted.name().equals(node)) {
      return checkStaticRules(wanted);
    }
    return "node '" + node + "' cannot read " + (wanted.name().isEmpty() ? "all nodes" : "'" + wanted.name() + "'")
        + ", only its own Node object";
  }

  /** A node reads only its own pods, by name or by field selector. Admission restricts its writes. */
  private String checkPod(Attributes wanted, String node) {
    return switch (wanted.verb()) {
      case "get" -> wanted.subresource().isEmpty() ? checkRelated(wanted, node) : "cannot get subresource";
      case "list", "watch" -> checkPodList(wanted, node);
      default -> checkStaticRules(wanted);
    };
  }

  private String checkPodList(Attributes wanted, String node) {
    if (node.equals(wanted.selected().get("spec.nodeName"))) {
      return "";
    }
    return wanted.name().isEmpty() ? "can only list/watch pods with spec.nodeName field selector"
        : checkRelated(wanted, node);
  }

  /** Admission checks the node name of a new slice. */
  private String checkSlice(Attributes wanted, String node) {
    if (!wanted.subresource().isEmpty()) {
      return "cannot authorize ResourceSlice subresources";
    }
    return switch (wanted.verb()) {
      case "create" -> "";
      case "list", "watch", "deletecollection" -> node.equals(wanted.selected().get("spec.nodeName")) ? ""
          : "can only list/watch/deletecollection resourceslices with nodeName field selector";
      default -> CRUD_VERBS.contains(wanted.verb()) ? checkRelated(wanted, node) : NO_RULE;
    };
  }

  private String checkRead(Attributes wanted, String node) {
    if (!READ_VERBS.contains(wanted.verb())) {
      return "can only read resources of this type";
    }
    if (!wanted.subresource().isEmpty()) {
      return "cannot read subresource";
    }
    return wanted.namespace().isEmpty() ? "can only read namespaced object of this type" : checkRelated(wanted, node);
  }

  private String checkGet(Attributes wanted, String node) {
    if (!wanted.verb().equals("get")) {
      return "can only get individual resources of this type";
    }
    return wanted.subresource().isEmpty() ? checkRelated(wanted, node) : "cannot get subresource";
  }

  private String checkStatus(Attributes wanted, String node) {
    return UPDATE_VERBS.contains(wanted.verb()) || wanted.verb().equals("get")
        ? checkRelated(wanted, node)
        : "can only get/update/patch this type";
  }

  private String checkTokenRequest(Attributes wanted, String node) {
    return wanted.verb().equals("create") && wanted.subresource().equals("token")
        ? checkRelated(wanted, node)
        : "can only create tokens for individual service accounts";
  }

  private String checkRelated(Attributes wanted, String node) {
    if (wanted.name().isEmpty()) {
      return "No Object name found";
    }
    return index.uses(node, new Reference(wanted.resource(), wanted.namespace(), wanted.name())) ? ""
        : "no relationship found between node '" + node + "' and this object";
  }

  private static String checkLease(Attributes wanted, String node) {
    if (!CRUD_VERBS.contains(wanted.verb())) {
      return "can only get, create, update, patch, or delete a node lease";
    }
    if (!wanted.namespace().equals(LEASES_NAMESPACE)) {
      return "can only access leases in the " + GoQuote.quote(LEASES_NAMESPACE) + " system namespace";
    }
    return isOwn(wanted, node) ? "" : "can only access node lease with the same name as the requesting node";
  }

  private static String checkCsiNode(Attributes wanted, String node) {
    if (!CRUD_VERBS.contains(wanted.verb())) {
      return "can only get, create, update, patch, or delete a CSINode";
    }
    if (!wanted.subresource().isEmpty()) {
      return "cannot authorize CSINode subresources";
    }
    return isOwn(wanted, node) ? "" : "can only access CSINode with the same name as the requesting node";
  }

  /** A create request has no name in its URL, so admission checks the name. */
  private static boolean isOwn(Attributes wanted, String node) {
    return wanted.name().equals(node) || (wanted.verb().equals("create") && wanted.name().isEmpty());
  }
}
