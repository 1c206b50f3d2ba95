package dev.keelson.orchestrator.quota;

import dev.keelson.orchestrator.pod.Amounts;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.value.Quantity;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Counts objects: {@code count/deployments.apps}, and for some of the core group also {@code configmaps}. */
final class ObjectMeter implements Meter {
  static final Quantity ONE = Quantity.parse("1");

  static final Set<String> SHORT_NAMES = Set.of("configmaps", "secrets", "replicationcontrollers", "resourcequotas");

  private final Amounts oneObject;

  ObjectMeter(String qualified) {
    var names = new HashMap<String, Quantity>();
    names.put("count/" + qualified, ONE);
    if (SHORT_NAMES.contains(qualified)) {
      names.put(qualified, ONE);
    }
    this.oneObject = new Amounts(Map.copyOf(names));
  }

  @Override
  public Amounts usage(ApiObject object) {
    return oneObject;
  }

  @Override
  public Set<String> covered(Set<String> hard) {
    var covered = new HashSet<>(hard);
    covered.retainAll(oneObject.names());
    return covered;
  }
}
