package dev.keelson.orchestrator.operations.backup.file;

import dev.keelson.base.Causes;
import dev.keelson.base.Sha256;
import dev.keelson.base.UserError;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.util.Arrays;

/** An open backup with a correct checksum, which stays readable if deleted. Only the opening thread uses it. */
public final class BackupFile implements AutoCloseable {
  private final FileChannel channel;
  private final String name;
  private final Header.Read header;

  private BackupFile(FileChannel channel, String name) throws IOException {
    this.channel = channel;
    this.name = name;
    var in = new DigestInputStream(streamAt(0), Sha256.newDigest());
    this.header = Header.read(in, name);
    Chunks.skip(in, name);
    byte[] sum = in.getMessageDigest().digest();
    byte[] rest = in.readNBytes(Header.CHECKSUM_BYTES + 1);
    if (!Arrays.equals(sum, rest)) {
      throw rest.length < Header.CHECKSUM_BYTES ? Damage.truncated(name) : Damage.corrupted(name);
    }
  }

  /** Reads the whole file. Throws a {@link UserError} if it is not an intact backup. */
  public static BackupFile open(Path file) throws IOException {
    return open(file, file.toString());
  }

  /** Opens a temporary copy of a backup. Messages call it {@code name}. */
  public static BackupFile open(Path file, String name) throws IOException {
    if (Files.exists(file) && !Files.isRegularFile(file)) {
      throw new UserError(name + " is not a regular file: name one backup (\"keelson backup list\" shows them)");
    }
    FileChannel channel;
    try {
      channel = FileChannel.open(file);
    } catch (IOException unreadable) {
      throw new UserError(Causes.of(unreadable), unreadable);
    }
    try {
      return new BackupFile(channel, name);
    } catch (IOException | RuntimeException refused) {
      channel.close();
      throw refused;
    }
  }

  /** Reads only the beginning of a backup. Throws a {@link UserError} if that is not intact. */
  public static Manifest manifestOf(InputStream in, String name) throws IOException {
    return Header.read(in, name).header().manifest();
  }

  /** The path or URL. */
  public String name() {
    return name;
  }

  public long bytes() throws IOException {
    return channel.size();
  }

  public Manifest manifest() {
    return header.header().manifest();
  }

  /** Throws a {@link UserError} if the secret is not that of this backup. The result is valid while this is open. */
  public UnlockedBackup unlock(BackupSecret secret) throws IOException {
    var manifest = manifest();
    if (!secret.tokenId().equals(manifest.tokenId())) {
      throw wrongSecretError();
    }
    byte[] key = secret.keyCipher(header.header().salt()).open(header.header().sealedKey()).orElseThrow(() ->
        new UserError(manifest.needsPassphrase()
            ? "the passphrase does not open " + name + ": give the one that the backup was saved with"
            : "the token does not open " + name + ", although its beginning is correct: copy the whole token again"));
    byte[] bytes = header.bytes().array();
    var chunks = new Chunks(key, bytes);
    return UnlockedBackup.of(name, () -> chunks.decrypting(streamAt(bytes.length), name));
  }

  public UserError wrongSecretError() {
    return new UserError(name + " is encrypted with " + manifest().secretDescription() + (manifest().needsPassphrase()
        ? ": give it with --passphrase-file"
        : ", which the cluster had at " + manifest().time() + ": give that token with --token-file, even if it has"
            + " been rotated since"));
  }

  private InputStream streamAt(long position) throws IOException {
    return new BufferedInputStream(Channels.newInputStream(channel.position(position)), BackupWriter.BUFFER_BYTES);
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
