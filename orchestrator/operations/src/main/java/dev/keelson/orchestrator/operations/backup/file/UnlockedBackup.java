package dev.keelson.orchestrator.operations.backup.file;

import dev.keelson.api.etcd.backup.StoreState;
import dev.keelson.orchestrator.operations.shared.Records;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.zip.CheckedInputStream;
import java.util.zip.Checksum;
import java.util.zip.InflaterInputStream;
import java.util.zip.ZipException;

/** Reads the encrypted part of a backup. Only the thread that opened the {@link BackupFile} uses it. */
public final class UnlockedBackup {
  private final String name;
  private final Body body;
  private final Contents contents;

  /** Decrypts the body from its beginning. */
  @FunctionalInterface
  interface Body {
    InputStream open() throws IOException;
  }

  @FunctionalInterface
  private interface StoreReader {
    void read(InputStream dump) throws IOException;
  }

  private UnlockedBackup(String name, Body body, Contents contents) {
    this.name = name;
    this.body = body;
    this.contents = contents;
  }

  static UnlockedBackup of(String name, Body body) throws IOException {
    return new UnlockedBackup(name, body, read(name, body, _ -> { }));
  }

  public Contents contents() {
    return contents;
  }

  /** Decrypts the whole store, and keeps nothing. */
  public void verify() throws IOException {
    var _ = read(name, body, StoreState::check);
  }

  /** Verifies the store, and returns whether it contains an ASCII text. The text's first character must not recur. */
  public boolean verifyAndFind(String text) throws IOException {
    var search = new TextSearch(text);
    var _ = read(name, body, dump -> StoreState.check(new CheckedInputStream(dump, search)));
    return search.getValue() > 0;
  }

  /** Searches a stream. The value becomes 1 once the text was seen. */
  private static final class TextSearch implements Checksum {
    private final String text;
    private int matched;

    TextSearch(String text) {
      this.text = text;
    }

    @Override
    public void update(int octet) {
      if (matched < text.length()) {
        matched = octet == text.charAt(matched) ? matched + 1 : octet == text.charAt(0) ? 1 : 0;
      }
    }

    @Override
    public void update(byte[] bytes, int offset, int length) {
      for (int i = offset; i < offset + length; i++) {
        update(bytes[i]);
      }
    }

    @Override
    public long getValue() {
      return matched == text.length() ? 1 : 0;
    }

    @Override
    public void reset() {
      matched = 0;
    }
  }

  /**
   * Creates a store in {@code directory}, such as {@code DATA-DIR/member/store}. It has the members and the log
   * position of the old cluster. After a failure, the caller must delete the directory.
   */
  public void extractStore(Path directory) throws IOException {
    var _ = read(name, body, dump -> StoreState.load(dump, directory));
  }

  private static Contents read(String name, Body body, StoreReader store) throws IOException {
    try (var in = new DataInputStream(
        new BufferedInputStream(new InflaterInputStream(body.open()), BackupWriter.BUFFER_BYTES))) {
      var contents = Records.decode(in.readNBytes(Math.max(in.readInt(), 0)), Contents.class)
          .orElseThrow(() -> Damage.corrupted(name));
      store.read(in);
      return contents;
    } catch (EOFException | ZipException _) {
      throw Damage.corrupted(name);
    }
  }
}
