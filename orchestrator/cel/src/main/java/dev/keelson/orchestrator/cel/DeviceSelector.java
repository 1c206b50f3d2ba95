package dev.keelson.orchestrator.cel;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cel.common.types.SimpleType;
import dev.cel.extensions.CelExtensions;
import dev.keelson.orchestrator.cel.cost.Meter;
import dev.keelson.orchestrator.cel.type.DeclType;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.types.resource.v1.Device;
import dev.keelson.orchestrator.types.resource.v1.DeviceAttribute;
import dev.keelson.orchestrator.value.InvalidValue;
import dev.keelson.orchestrator.value.Quantity;
import dev.keelson.orchestrator.value.SemanticVersion;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** An expression by which a DeviceClass or a ResourceClaim selects devices. */
public final class DeviceSelector {
  /** The highest estimated cost that a new selector may have. */
  public static final long COST_MAX = Meter.LIMIT;

  private static final String DEVICE = "device";
  private static final int ENTRIES_MAX = 32;
  private static final Map<Release, CelEnvironment> LANGUAGES = new ConcurrentHashMap<>();

  private final Expression expression;

  /** Compiles a stored selector. If that fails, {@link #matches} throws the error. */
  public DeviceSelector(String text) {
    this.expression = language(Release.LATEST).compileStored(text);
  }

  /**
   * Checks a new selector.
   *
   * @return its estimated cost, to compare with {@link #COST_MAX}
   * @throws BadExpression with the detail of the field's error
   */
  public static long check(String text, Release release) {
    CheckedExpression outline;
    try {
      outline = language(release).typeCheck(text);
    } catch (BadExpression e) {
      throw new BadExpression("compilation failed: " + e.text());
    }
    if (!Set.of("bool", "dyn", SimpleType.ANY.name()).contains(outline.type())) {
      throw new BadExpression("must evaluate to bool or the unknown type, not " + outline.fullType());
    }
    return outline.cost(type(release));
  }

  /**
   * Evaluates the selector.
   *
   * @throws BadExpression when that fails, costs too much or gives no boolean
   */
  public boolean matches(String driver, Device device, Budget budget) {
    Map<String, Object> value;
    try {
      value = Map.of("driver", driver,
          "allowMultipleAllocations", device.allowMultipleAllocations().orElse(false),
          "attributes", new Domains(device.attributes(), driver, DeviceSelector::attribute),
          "capacity", new Domains(device.capacity(), driver, one -> Quantity.parse(one.valueText())));
    } catch (InvalidValue | IllegalArgumentException e) {
      throw new BadExpression("invalid device: " + e.getMessage());
    }
    if (expression.evaluate(Map.of(DEVICE, value), budget) instanceof Boolean result) {
      return result;
    }
    throw new BadExpression("the result of the expression is not a bool");
  }

  private static Object attribute(DeviceAttribute attribute) {
    if (attribute.version().isPresent()) {
      return SemanticVersion.parse(attribute.version().get());
    }
    return attribute.json().valueStream().filter(JsonNode::isValueNode).findFirst()
        .map(Values::of)
        .orElseThrow(() -> new IllegalArgumentException("unsupported attribute value"));
  }

  private static CelEnvironment language(Release release) {
    return LANGUAGES.computeIfAbsent(release, _ -> new CelEnvironment(Map.of(DEVICE, type(release)), release,
        builder -> builder.addCompilerLibraries(CelExtensions.bindings()), false));
  }

  private static DeclType type(Release release) {
    var fields = new HashMap<String, DeclType>();
    fields.put("driver", new DeclType(SimpleType.STRING, 63, 2, Map.of(), Optional.empty()));
    fields.put("attributes", byDomain(new DeclType(SimpleType.ANY, 64, 1, Map.of(), Optional.empty())));
    fields.put("capacity", byDomain(DeclType.opaque("kubernetes.Quantity")));
    if (release.atLeast(Release.V1_36)) {
      fields.put("allowMultipleAllocations", DeclType.BOOL);
    }
    return DeclType.object("kubernetes.DRADevice", fields, 2);
  }

  private static DeclType byDomain(DeclType value) {
    return DeclType.map(DeclType.map(value, ENTRIES_MAX), ENTRIES_MAX);
  }
}
