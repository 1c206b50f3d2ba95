package dev.keelson.raft.ratis.internal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;

/**
 * Wraps the file of the open log segment. Only Ratis' log worker uses it, to append, force, truncate and close.
 *
 * <p>Ratis asks for the file's position and size before every entry. Since Linux 6.13, a write that follows such a
 * query gets a new modification time, and the inode can then cost fdatasync another disk write. This channel knows both
 * without a system call. It also preallocates in Ratis' place, with zeros, so that fdatasync has no blocks to allocate.
 */
final class SegmentChannel extends FileChannel {
  private static final int PREALLOCATED_BYTES = 1 << 20;
  private static final int PAGE_BYTES = 4 << 10;
  private static final ByteBuffer ZEROS = ByteBuffer.allocateDirect(64 << 10).asReadOnlyBuffer();

  private final FileChannel file;
  private long position;
  private long allocated;

  SegmentChannel(FileChannel file) throws IOException {
    this.file = file;
    position = file.position();
    allocated = file.size();
  }

  /** A full disk must fail before the buffer is consumed: Ratis would write its content again when it closes. */
  @Override
  public int write(ByteBuffer entries) throws IOException {
    if (position + entries.remaining() > allocated) {
      preallocate(entries.remaining());
    }
    int written = file.write(entries, position);
    position += written;
    return written;
  }

  /**
   * Writes zeros up to the boundary after the next entries, in chunks of their size. Linux caches a file in units of
   * the size in which it was written, and examines a whole unit for every write.
   */
  private void preallocate(int entryBytes) throws IOException {
    int chunkBytes = Math.clamp(Integer.highestOneBit(entryBytes), PAGE_BYTES, ZEROS.capacity());
    long end = Math.ceilDiv(position + entryBytes, PREALLOCATED_BYTES) * PREALLOCATED_BYTES;
    while (allocated < end) {
      allocated += file.write(ZEROS.slice(0, chunkBytes - (int) (allocated % chunkBytes)), allocated);
    }
  }

  @Override
  public long position() {
    return position;
  }

  /** Returns a size so large that Ratis never preallocates. */
  @Override
  public long size() {
    return Long.MAX_VALUE;
  }

  @Override
  public void force(boolean metadata) throws IOException {
    file.force(metadata);
  }

  @Override
  public FileChannel truncate(long size) throws IOException {
    file.truncate(size);
    position = Math.min(position, size);
    allocated = Math.min(allocated, size);
    return this;
  }

  @Override
  protected void implCloseChannel() throws IOException {
    file.close();
  }

  @Override
  public int read(ByteBuffer target) {
    throw appendOnly();
  }

  @Override
  public long read(ByteBuffer[] targets, int offset, int length) {
    throw appendOnly();
  }

  @Override
  public int read(ByteBuffer target, long at) {
    throw appendOnly();
  }

  @Override
  public long write(ByteBuffer[] sources, int offset, int length) {
    throw appendOnly();
  }

  @Override
  public int write(ByteBuffer source, long at) {
    throw appendOnly();
  }

  @Override
  public FileChannel position(long at) {
    throw appendOnly();
  }

  @Override
  public long transferTo(long at, long count, WritableByteChannel target) {
    throw appendOnly();
  }

  @Override
  public long transferFrom(ReadableByteChannel source, long at, long count) {
    throw appendOnly();
  }

  @Override
  public MappedByteBuffer map(MapMode mode, long at, long size) {
    throw appendOnly();
  }

  @Override
  public FileLock lock(long at, long size, boolean shared) {
    throw appendOnly();
  }

  @Override
  public FileLock tryLock(long at, long size, boolean shared) {
    throw appendOnly();
  }

  private static UnsupportedOperationException appendOnly() {
    return new UnsupportedOperationException("the open segment of the Raft log is only appended to");
  }
}
