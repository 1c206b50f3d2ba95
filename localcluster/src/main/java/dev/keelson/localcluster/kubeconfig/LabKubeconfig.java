package dev.keelson.localcluster.kubeconfig;

import dev.keelson.base.TextFile;
import dev.keelson.localcluster.machine.SavedSettings;
import dev.keelson.localcluster.plan.Layout;
import java.io.IOException;

/** The kubeconfig of {@code keelson lab}. Tutorials run {@code kubectl config}, which must change no other file. */
public final class LabKubeconfig {
  private LabKubeconfig() {}

  /** Adds the cluster's context and makes it the current one. Entries that the learner has added are kept. */
  public static void write(Layout layout) throws IOException {
    var file = new OwnedFile(OwnedFile.SELF, layout.labKubeconfig());
    var contexts = Contexts.parse(file.read());
    contexts.add(layout, Contexts.parse(TextFile.read(layout.kubeconfig(0))), SavedSettings::exist);
    file.write(contexts.yaml());
  }
}
