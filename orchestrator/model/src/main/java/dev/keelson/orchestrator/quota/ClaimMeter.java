package dev.keelson.orchestrator.quota;

import dev.keelson.orchestrator.pod.Amounts;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.ResourceQuotaScope;
import dev.keelson.orchestrator.value.Quantity;
import dev.keelson.orchestrator.volume.AttributesClasses;
import java.math.RoundingMode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Counts claims and the storage that they request, in total and for each storage class. */
final class ClaimMeter implements Meter {
  private static final String CLAIMS = "persistentvolumeclaims";
  private static final String STORAGE = "requests.storage";
  private static final String CLASS_INFIX = ".storageclass.storage.k8s.io/";
  private static final String BETA_CLASS_ANNOTATION = "volume.beta.kubernetes.io/storage-class";

  @Override
  public boolean chargesUpdate(String subresource, ApiObject old, ApiObject claim) {
    return subresource.isEmpty() || !usage(old).equals(usage(claim))
        || !attributesClasses(old).containsAll(attributesClasses(claim));
  }

  @Override
  public Amounts usage(ApiObject object) {
    var claim = PersistentVolumeClaim.of(object.json());
    var amounts = new HashMap<String, Quantity>();
    amounts.put("count/" + CLAIMS, ObjectMeter.ONE);
    amounts.put(CLAIMS, ObjectMeter.ONE);
    var storageClass = storageClass(claim);
    if (!storageClass.isEmpty()) {
      amounts.put(storageClass + CLASS_INFIX + CLAIMS, ObjectMeter.ONE);
    }
    var requests = Amounts.of(claim.spec().resources().requests())
        .max(Amounts.of(claim.status().allocatedResources()));
    requests.find("storage").map(ClaimMeter::wholeBytes).ifPresent(storage -> {
      amounts.put(STORAGE, storage);
      if (!storageClass.isEmpty()) {
        amounts.put(storageClass + CLASS_INFIX + STORAGE, storage);
      }
    });
    return new Amounts(amounts);
  }

  @Override
  public Set<String> covered(Set<String> hard) {
    var covered = new HashSet<>(hard);
    covered.removeIf(name -> !isTracked(name));
    return covered;
  }

  @Override
  public boolean matchesScope(Scope scope, ApiObject claim) {
    // While its volume is modified, a claim counts for the old class and the new one.
    var classes = attributesClasses(claim);
    return scope.name() == ResourceQuotaScope.VOLUME_ATTRIBUTES_CLASS
        && (classes.isEmpty() ? scope.matches("") : classes.stream().anyMatch(scope::matches));
  }

  /** Rounds up: 1.1Gi is a fractional number of bytes, which a quota's status rejects for a storage class. */
  private static Quantity wholeBytes(Quantity storage) {
    var whole = storage.amount().setScale(0, RoundingMode.UP);
    return whole.compareTo(storage.amount()) == 0 ? storage : Quantity.parse(whole.toPlainString());
  }

  private static boolean isTracked(String name) {
    return name.equals(CLAIMS) || name.equals(STORAGE) || name.equals("count/" + CLAIMS)
        || name.endsWith(CLASS_INFIX + CLAIMS) || name.endsWith(CLASS_INFIX + STORAGE);
  }

  private static List<String> attributesClasses(ApiObject claim) {
    return AttributesClasses.referenced(PersistentVolumeClaim.of(claim.json()));
  }

  private static String storageClass(PersistentVolumeClaim claim) {
    return claim.metadata().annotations().find(BETA_CLASS_ANNOTATION).or(claim.spec()::storageClassName).orElse("");
  }
}
