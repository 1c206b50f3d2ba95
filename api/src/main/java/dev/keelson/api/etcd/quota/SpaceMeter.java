package dev.keelson.api.etcd.quota;

import dev.keelson.store.loop.Loop;
import java.io.IOException;
import java.nio.file.FileStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Measures the space on its loop five times a second, so any thread can read it without I/O. */
public final class SpaceMeter implements Supplier<Space> {
  /** At 15 MB/s, 3 MB are written between measurements, which is small relative to a quota or the disk reserve. */
  static final Duration PERIOD = Duration.ofMillis(200);

  private final LongSupplier storedBytes;
  private final List<FileStore> disks;
  private final Loop loop;
  private final AtomicReference<Space> last;

  /** {@code disks} hold the store and the log; the one with the least free space counts. */
  public SpaceMeter(LongSupplier storedBytes, List<FileStore> disks, Loop loop) throws IOException {
    this.storedBytes = storedBytes;
    this.disks = List.copyOf(disks);
    this.loop = loop;
    this.last = new AtomicReference<>(new Space(storedBytes.getAsLong(), freeBytes()));
  }

  /** Passes each measurement to the listener, on the loop. */
  public void start(Consumer<Space> listener) {
    loop.post(() -> measure(listener));
  }

  private void measure(Consumer<Space> listener) {
    last.set(new Space(storedBytes.getAsLong(), diskFreeBytes()));
    listener.accept(get());
    loop.after(PERIOD, () -> measure(listener));
  }

  private long diskFreeBytes() {
    try {
      return freeBytes();
    } catch (IOException unknown) {
      return last.get().diskFreeBytes(); // if the disk cannot be measured, its writes will fail by themselves
    }
  }

  private long freeBytes() throws IOException {
    long least = Long.MAX_VALUE;
    for (FileStore disk : disks) {
      least = Math.min(least, disk.getUsableSpace());
    }
    return least;
  }

  @Override
  public Space get() {
    return last.get();
  }
}
