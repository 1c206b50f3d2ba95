package dev.keelson.localcluster.images;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.client.files.FileCatalog;
import dev.keelson.orchestrator.client.files.ImageReport;
import dev.keelson.orchestrator.client.files.SharedFile;
import dev.keelson.orchestrator.client.files.SharedImage;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.NodeCondition;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NodeImportTest {
  private static final FileCatalog.Snapshot CATALOG = new FileCatalog.Snapshot("7", List.of(
      new FileCatalog.Entry(SharedImage.entryName("r.test/a:1", "amd64"), new SharedFile("0".repeat(64), 1), 1)));

  @ParameterizedTest
  @CsvSource(textBlock = """
      amd64, True,    7 done,                      IMPORTED,           ''
      amd64, True,    7 done;r.test/b:1 disk full, IMPORTED,           ''
      amd64, True,    7 done;r.test/a:1 disk full, FAILED,             disk full
      amd64, False,   7 importing,                 IMPORTING,          ''
      amd64, True,    6 importing,                 IMPORTING,          ''
      amd64, True,    6 done;r.test/a:1 disk full, SILENT,             ''
      amd64, True,    '',                          SILENT,             ''
      amd64, True,    nonsense,                    SILENT,             ''
      amd64, Unknown, 7 importing,                 DOWN,               ''
      arm64, True,    7 done,                      OTHER_ARCHITECTURE, arm64
      """)
  void only_a_report_on_the_current_catalog_counts(
      String architecture, String ready, String report, NodeImport.State state, String cause) {
    var node = Node.empty();
    node.editMetadata().setName("n").editAnnotations().put(ImageReport.ANNOTATION, report.replace(';', '\n'));
    node.editStatus().editNodeInfo().setArchitecture(architecture);
    node.editStatus().editConditions().add(NodeCondition.empty().setType("Ready").setStatus(ready));
    assertEquals(new NodeImport("n", state, cause), NodeImport.of(node, "r.test/a:1", CATALOG));
  }
}
