package dev.keelson.orchestrator.cel.cost;

import static dev.keelson.orchestrator.cel.cost.Units.CHARACTER;
import static dev.keelson.orchestrator.cel.cost.Units.PATTERN;

import dev.cel.common.ast.CelConstant;
import dev.keelson.orchestrator.cel.cost.Call.Estimate;
import java.util.Optional;
import java.util.Set;

/** The cost of functions that Kubernetes has added or charges differently (apiserver's cel/library/cost). */
final class KubernetesCalls {
  /** The size of an IP address in bytes. */
  private static final Range ADDRESS = new Range(4, 16);

  /** The length of the longest pattern behind a named format. */
  private static final long FORMAT_MAX = 128;

  /** The cost per character of a selector: a requirement has at least two characters and allocates two objects. */
  private static final double REQUIREMENT = (Units.NEW_LIST + Units.NEW_STRUCT) / 2.0;

  /** Types whose values are compared in constant time, although their size is unknown. */
  private static final Set<String> SMALL =
      Set.of("kubernetes.Quantity", "kubernetes.Semver", "kubernetes.NamedFormat", "net.CIDR", "net.IP");

  private KubernetesCalls() {}

  /** Estimates a call; empty for other functions. */
  static Optional<Estimate> of(Call call) {
    return Optional.ofNullable(switch (call.function()) {
      case "check" -> Estimate.of(Range.exactly(Units.AUTHORIZATION));
      case "serviceAccount", "path", "group", "resource", "subresource", "namespace", "name", "allowed", "reason",
          "error", "errored", "masked", "prefixLength", "family", "isUnspecified", "isLoopback", "isLinkLocalMulticast",
          "isLinkLocalUnicast", "isGlobalUnicast", "sign", "asInteger", "isInteger", "asApproximateFloat",
          "isGreaterThan", "isLessThan", "compareTo", "add", "sub", "getScheme", "getHostname", "getHost", "getPort",
          "getEscapedPath", "getQuery", "format.named" -> Estimate.of(Range.ONE);
      case "fieldSelector", "labelSelector" -> Estimate.of(Range.exactly(Units.NEW_LIST)
          .plus(call.size(0).times(CHARACTER)).plus(call.size(0).times(REQUIREMENT)));
      case "isSorted", "indexOf", "lastIndexOf" -> Estimate.of(traversal(call.first()));
      case "sum", "max", "min" -> aggregate(call.first());
      case "url", "lowerAscii", "upperAscii", "substring", "trim" ->
          Estimate.of(call.first().size().times(CHARACTER), call.first().size());
      case "replace" -> Estimate.of(call.first().size().times(2 * CHARACTER), StringSizes.replaced(call));
      case "split" -> Estimate.of(call.first().size().times(2 * CHARACTER), new Range(0, splitCount(call)));
      case "join" -> Estimate.of(StringSizes.joined(call).times(CHARACTER), StringSizes.joined(call));
      case "find", "findAll" -> Estimate.of(match(call.first().size(), call.size(0)),
          new Range(0, call.first().size().most()));
      case "cidr", "isIP", "isCIDR", "quantity", "isQuantity", "semver", "isSemver", "format" ->
          Estimate.of(call.first().size().times(CHARACTER));
      case "ip" -> Estimate.of(call.self().isPresent() ? Range.ONE : call.size(0).times(CHARACTER));
      case "ip.isCanonical" -> Estimate.of(call.size(0).times(2 * CHARACTER));
      case "containsIP" -> Estimate.of(ADDRESS.plus(ADDRESS).times(CHARACTER).plus(parseCost(call)));
      case "containsCIDR" -> Estimate.of(ADDRESS.plus(ADDRESS).times(CHARACTER).plus(ADDRESS.times(CHARACTER))
          .plus(Range.ONE).plus(parseCost(call)));
      case "validate" -> Estimate.of(match(call.size(0), Range.exactly(FORMAT_MAX)));
      case "_==_" -> areSmall(call) ? Estimate.of(Range.ONE) : null;
      default -> null;
    });
  }

  private static boolean areSmall(Call call) {
    var type = call.argument(0).type().name();
    return SMALL.contains(type) && type.equals(call.argument(1).type().name());
  }

  /** Estimates a regex match as text length times pattern length. An empty text is not free. */
  static Range match(Range text, Range pattern) {
    return text.plus(Range.ONE).times(CHARACTER).times(pattern.times(PATTERN));
  }

  private static Range traversal(Operand list) {
    if (!list.hasItems()) {
      return list.size().times(CHARACTER);
    }
    return list.size().times(list.hasTexts() ? Range.ONE.plus(list.items().times(CHARACTER)) : Range.ONE);
  }

  /** Estimates an aggregate. For numbers and times the result has size 1, although its CEL type is dynamic. */
  private static Estimate aggregate(Operand list) {
    return list.hasItems() && !list.hasTexts()
        ? Estimate.of(traversal(list), Range.ONE) : Estimate.of(traversal(list));
  }

  /** At worst each character becomes an item, unless the expression says how many there may be. */
  private static long splitCount(Call call) {
    return call.arguments().size() < 2 ? call.first().size().most()
        : call.argument(1).literal().filter(most -> most.getKind() == CelConstant.Kind.INT64_VALUE)
            .map(CelConstant::int64Value).orElseGet(() -> call.first().size().most());
  }

  /** Returns the cost of parsing the argument if it is a string. */
  private static Range parseCost(Call call) {
    return call.argument(0).type().name().equals("string") ? call.size(0).times(CHARACTER) : Range.ZERO;
  }
}
