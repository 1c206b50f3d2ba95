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
  private volatile int readMillisMax;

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
    readMillisMax = millis;
  }

  @Override
  public int getSoTimeout() {
    return readMillisMax;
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
      int millis = readMillisMax;
      if (millis == 0) {
        return in.read(into, offset, length);
      }
      var answered = new CompletableFuture<Boolean>();
      var _ = answered.completeOnTimeout(false, millis, TimeUnit.MILLISECONDS).thenAccept(this::hangUpUnless);
      try {
        return in.read(into, offset, length);
      } catch (AsynchronousCloseException late) {
        throw new SocketTimeoutException("Read timed out");
      } finally {
        answered.complete(true);
      }
    }

    private void hangUpUnless(boolean answered) {
      try {
        if (!answered) {
          channel.close();
        }
      } catch (IOException alreadyGone) {
        // The reading thread gets an exception.
        return;
      }
    }
  }
}
