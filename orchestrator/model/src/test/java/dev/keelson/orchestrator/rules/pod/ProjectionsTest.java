package dev.keelson.orchestrator.rules.pod;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.fields.core.v1.ProjectedVolumeSourceField;
import dev.keelson.orchestrator.status.FieldError;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ProjectionsTest {
  @Test
  void a_trust_bundle_needs_a_path_but_a_pod_certificate_has_no_such_field() {
    var projected = JsonNodeFactory.instance.objectNode();
    var sources = projected.putArray("sources");
    sources.addObject().putObject("podCertificate").put("credentialBundlePath", "bundle.pem");
    sources.addObject().putObject("clusterTrustBundle");
    var errors = new ArrayList<FieldError>();
    Projections.check(ProjectedVolumeSourceField.of(FieldValue.of(projected, errors)));
    assertEquals(List.of("sources[1].clusterTrustBundle.path"), errors.stream().map(FieldError::path).toList());
  }
}
