package dev.keelson.etcdctl.unix;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A connected unix socket with the interface of a TCP socket. It is closed when a read exceeds its timeout. One thread
 * may read while others write or close.
 */
public final class UnixSocket extends Socket {
  private final SocketChannel channel;
  private final InputStream input;
  private final OutputStream output;
  private volatile int readTimeoutMillis;

  private UnixSocket(SocketChannel channel) {
    this.channel = channel;
    this.input = new TimedInput(Channels.newInputStream(channel));
    this.output = Channels.newOutputStream(channel);
  }

  public static Socket connect(Path file) throws IOException {
    return new UnixSocket(SocketChannel.open(UnixDomainSocketAddress.of(file)));
  }

  @Override
  public InputStream getInputStream() {
    return input;
  }

  @Override
  public OutputStream getOutputStream() {
    return output;
  }

  @Override
  public void setSoTimeout(int millis) {
    readTimeoutMillis = millis;
  }

  @Override
  public int getSoTimeout() {
    return readTimeoutMillis;
  }

  /** Does nothing, because Unix sockets have no Nagle algorithm. */
  @Override
  public void setTcpNoDelay(boolean on) {}

  @Override
  public boolean isConnected() {
    return true;
  }

  @Override
  public boolean isClosed() {
    return !channel.isOpen();
  }

  @Override
  public void shutdownInput() throws IOException {
    channel.shutdownInput();
  }

  @Override
  public void shutdownOutput() throws IOException {
    channel.shutdownOutput();
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }

  private final class TimedInput extends FilterInputStream {
    TimedInput(InputStream in) {
      super(in);
    }

    @Override
    public int read() throws IOException {
      var one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      int millis = readTimeoutMillis;
      if (millis == 0) {
        return in.read(into, offset, length);
      }
      var completed = new CompletableFuture<Boolean>();
      var _ = completed.completeOnTimeout(false, millis, TimeUnit.MILLISECONDS).thenAccept(this::closeUnless);
      try {
        return in.read(into, offset, length);
      } catch (AsynchronousCloseException timedOut) {
        throw new SocketTimeoutException("Read timed out");
      } finally {
        completed.complete(true);
      }
    }

    private void closeUnless(boolean completed) {
      try {
        if (!completed) {
          channel.close();
        }
      } catch (IOException alreadyClosed) {
        // The reading thread gets an exception.
        return;
      }
    }
  }
}
