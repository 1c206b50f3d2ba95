package dev.keelson.orchestrator.operations.backup.s3;

import static dev.keelson.orchestrator.operations.backup.s3.S3Requests.text;
import static dev.keelson.orchestrator.operations.backup.s3.S3Transport.PART_BYTES;

import com.github.davidmoten.aws.lw.client.HttpMethod;
import com.github.davidmoten.aws.lw.client.xml.builder.Xml;
import dev.keelson.orchestrator.operations.backup.destination.BackupTarget;
import dev.keelson.orchestrator.operations.backup.file.BackupFile;
import dev.keelson.orchestrator.operations.backup.file.Manifest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/** Backups in a folder of a bucket. Objects are transferred in parts, so memory does not grow with them. */
public final class S3Target implements BackupTarget {
  /** More than the header of a backup. */
  private static final int HEADER_BYTES = 64 << 10;

  private final S3Requests requests;
  private final S3Url folder;
  private final Path scratch;

  @FunctionalInterface
  private interface PartReader {
    void read(byte[] part) throws IOException;
  }

  S3Target(S3Requests requests, S3Url folder, Path scratch) {
    this.requests = requests;
    this.folder = folder.resolve("");
    this.scratch = scratch;
  }

  @Override
  public String location(String name) {
    return folder.resolve(name).toString();
  }

  @Override
  public List<Entry> list() throws IOException {
    return requests.list(folder, false);
  }

  public boolean has(String name) throws IOException {
    return requests.range(folder.resolve(name), 0, 1).isPresent();
  }

  @Override
  public Manifest manifest(String name) throws IOException {
    var start = requests.requireRange(folder.resolve(name), 0, HEADER_BYTES);
    return BackupFile.manifestOf(new ByteArrayInputStream(start.bytes()), location(name));
  }

  @Override
  public BackupFile open(String name) throws IOException {
    var copy = Files.createTempFile(scratch, ".keelson-download-", "");
    try {
      try (var out = Files.newOutputStream(copy)) {
        download(folder.resolve(name), part -> {
          try {
            out.write(part);
          } catch (IOException full) {
            throw new IOException("cannot download " + location(name) + " to " + scratch + ": " + full.getMessage()
                + "; free some space there", full);
          }
        });
      }
      return BackupFile.open(copy, location(name));
    } finally {
      Files.delete(copy);
    }
  }

  @Override
  public void delete(String name) throws IOException {
    requests.delete(folder.resolve(name));
  }

  /** Uploads a file, and compares it with what the server then returns. An object that differs is deleted. */
  public void upload(Path file, String name) throws IOException {
    var url = folder.resolve(name);
    try (var in = Files.newInputStream(file)) {
      if (Files.size(file) <= PART_BYTES) {
        var _ = requests.send(requests.put(url, in.readAllBytes()), url);
      } else {
        uploadParts(in, url);
      }
    }
    if (!isEqual(file, url)) {
      delete(name);
      throw new IOException(requests.endpoint() + " returned other data for " + url + " than was uploaded, so the"
          + " object was deleted: check that server");
    }
  }

  private void uploadParts(InputStream in, S3Url url) throws IOException {
    var id = text(requests.document(
        requests.to(HttpMethod.POST, url).query("uploads"), url, "InitiateMultipartUploadResult"), "UploadId");
    try {
      var parts = Xml.create("CompleteMultipartUpload").a("xmlns", "http://s3.amazonaws.com/doc/2006-03-01/");
      int count = 0;
      for (byte[] part = in.readNBytes(PART_BYTES); part.length > 0; part = in.readNBytes(PART_BYTES)) {
        var number = Integer.toString(++count);
        var stored = requests.send(requests.put(url, part).query("partNumber", number).query("uploadId", id), url);
        parts.e("Part").e("ETag").content(stored.firstHeader("etag").orElse("")).up().e("PartNumber").content(number);
      }
      var _ = requests.document(requests.to(HttpMethod.POST, url).query("uploadId", id)
          .header("Content-Type", "application/xml").requestBody(parts.toString()), url,
          "CompleteMultipartUploadResult");
    } catch (IOException failed) {
      try {
        var _ = requests.send(requests.to(HttpMethod.DELETE, url).query("uploadId", id), url);
      } catch (IOException abortFailure) {
        failed.addSuppressed(abortFailure);
      }
      throw failed;
    }
  }

  private boolean isEqual(Path file, S3Url url) throws IOException {
    try (var in = Files.newInputStream(file)) {
      boolean[] equal = {true};
      download(url, part -> equal[0] &= Arrays.equals(part, in.readNBytes(part.length)));
      return equal[0] && in.read() < 0;
    }
  }

  private void download(S3Url url, PartReader reader) throws IOException {
    for (long done = 0; ; ) {
      var part = requests.requireRange(url, done, PART_BYTES);
      reader.read(part.bytes());
      done += part.bytes().length;
      if (part.bytes().length == 0 || done >= part.objectBytes()) {
        return;
      }
    }
  }
}
