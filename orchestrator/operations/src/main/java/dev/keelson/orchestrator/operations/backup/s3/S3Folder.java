package dev.keelson.orchestrator.operations.backup.s3;

import dev.keelson.orchestrator.operations.backup.destination.BackupTarget;
import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.orchestrator.volume.data.Repository;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/** The objects below a folder of a bucket, whatever they contain. Thread-safe; calls block. */
public final class S3Folder {
  private final S3Requests requests;
  private final S3Url folder;

  /** Opens a repository with the settings of {@link S3Flags#repository}, and connects to nothing yet. */
  public S3Folder(Repository repository, String name) throws IOException {
    var authorities = Certificates.parse(repository.caPem(), "--backup-s3-ca-file");
    requests = new S3Requests(URI.create(repository.endpoint()), repository.region(),
        S3Credentials.of(repository.environment()), new S3Transport(authorities));
    folder = S3Url.parse(repository.base()).resolve(name);
  }

  /** Lists the objects of a subfolder and of those below it, by the last part of their names. */
  public List<BackupTarget.Entry> list(String subfolder) throws IOException {
    return requests.list(folder.resolve(subfolder + "/"), true);
  }

  /** Reads up to that many bytes, which must be at most 8 MiB. Empty if there is no such object. */
  public Optional<ObjectPart> read(String name, long from, int bytes) throws IOException {
    return requests.range(folder.resolve(name), from, bytes);
  }

  public void write(String name, byte[] content) throws IOException {
    var url = folder.resolve(name);
    var _ = requests.send(requests.put(url, content), url);
  }

  public void delete(String name) throws IOException {
    requests.delete(folder.resolve(name));
  }
}
