package dev.keelson.orchestrator.relay;

import dev.keelson.serving.http.Tunnel;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;

/**
 * A tunnel stream with those methods of a socket that Java's TLS calls. It has no read timeout and no half-close. One
 * thread may read while another writes; any thread may close it.
 */
final class TunnelSocket extends Socket {
  private final Tunnel tunnel;
  private final InputStream input;
  private final int port;
  private volatile boolean closed;

  TunnelSocket(Tunnel tunnel, int port) {
    this.tunnel = tunnel;
    this.input = tunnel.input();
    this.port = port;
  }

  @Override
  public InputStream getInputStream() {
    return input;
  }

  @Override
  public OutputStream getOutputStream() {
    return tunnel.output();
  }

  @Override
  public int getPort() {
    return port;
  }

  @Override
  public boolean isConnected() {
    return true;
  }

  @Override
  public int getSoLinger() {
    return -1;
  }

  @Override
  public int getSoTimeout() {
    return 0;
  }

  @Override
  public void setSoTimeout(int millis) {}

  @Override
  public void shutdownInput() {}

  @Override
  public void shutdownOutput() {}

  @Override
  public boolean isClosed() {
    return closed;
  }

  @Override
  public void close() {
    closed = true;
    tunnel.close();
  }
}
