package dev.keelson.orchestrator.volume;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.Volume;
import dev.keelson.orchestrator.value.InvalidValue;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class CsiVolumeTest {
  private static PersistentVolume persistent(String yaml) {
    return PersistentVolume.of(Yaml.object(yaml));
  }

  private static Volume podVolume(String yaml) {
    return Volume.of(Yaml.object(yaml));
  }

  @Test
  void names_are_those_that_kubelet_computes() {
    var volume = CsiVolume.of(persistent("{metadata: {name: v}, spec: {csi: {driver: d.io, volumeHandle: h}}}"))
        .orElseThrow();

    assertEquals("kubernetes.io/csi/d.io^h", volume.uniqueName());
    assertEquals("csi-202c2f4c47134aaed0758f8535f7b9fb0e1cb22d855172b2a00ba063f1c3d2b7",
        volume.attachmentName("n1"));
  }

  @Test
  void other_types_have_no_driver() {
    assertTrue(CsiVolume.of(persistent("{spec: {hostPath: {path: /a}}}")).isEmpty());
    assertTrue(CsiVolume.inline(podVolume("{name: a, csi: {driver: d.io}}"), "shop").isEmpty());
  }

  @Test
  void an_inline_disk_is_named_by_its_uri() {
    var volume = CsiVolume.inline(podVolume("""
        {name: a, azureDisk: {kind: Managed, diskURI: /disks/a, cachingMode: None, fsType: xfs, readOnly: true}}"""),
        "shop").orElseThrow();

    assertEquals("/disks/a", volume.name());
    assertEquals(Yaml.object("""
        accessModes: [ReadWriteOnce]
        csi: {driver: disk.csi.azure.com, volumeHandle: /disks/a, fsType: xfs, readOnly: true,
          volumeAttributes: {kind: Managed, cachingmode: None, fstype: xfs}}"""), volume.volumeSpec().json());
  }

  @Test
  void an_unmanaged_disk_is_refused() {
    var refused = assertThrows(InvalidValue.class,
        () -> CsiVolume.inline(podVolume("{name: a, azureDisk: {kind: Shared}}"), "shop"));
    assertTrue(refused.text().startsWith("kind(Shared) is not supported in csi migration"), refused.text());
  }

  @Test
  void an_inline_share_uses_the_secret_of_the_pods_namespace() {
    var volume = CsiVolume.inline(podVolume("{name: a, azureFile: {secretName: key, shareName: docs}}"), "shop");

    assertEquals(Yaml.object("""
        accessModes: [ReadWriteMany]
        csi: {driver: file.csi.azure.com, volumeHandle: '#key#docs#a#shop', volumeAttributes: {sharename: docs},
          nodeStageSecretRef: {name: key, namespace: shop}}"""), volume.orElseThrow().volumeSpec().json());
  }

  @Test
  void a_persistent_share_keeps_its_spec_and_takes_the_namespace_of_its_claim() {
    var volume = persistent("""
        metadata: {name: v, annotations: {kubernetes.io/azure-file-resource-group: group}}
        spec:
          mountOptions: [uid=1]
          claimRef: {namespace: shop}
          azureFile: {secretName: azure-storage-account-acme-secret, shareName: docs}""");

    var translated = CsiVolume.of(volume).orElseThrow();

    assertEquals("group#acme#docs#v#shop", translated.handle());
    assertEquals(List.of("mountOptions", "claimRef", "csi"),
        translated.volumeSpec().json().propertyStream().map(Map.Entry::getKey).toList());
    volume.tree().withObjectProperty("spec").remove("claimRef");
    assertTrue(assertThrows(InvalidValue.class, () -> CsiVolume.of(volume)).text().endsWith("secretNamespace"));
  }
}
