package dev.keelson.etcdctl.http2;

import dev.keelson.base.worker.Threads;
import dev.keelson.etcdctl.time.Deadline;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** A connection to an HTTP/2 server, with prior knowledge or negotiated by TLS. Thread-safe. */
public final class Connection implements Closeable {
  private final Closeable socket;
  private final SharedFrameWriter writer;
  private final SendWindows windows = new SendWindows();
  private final StreamTable table;
  private final Pings pings;
  private final AtomicBoolean keptAlive = new AtomicBoolean();

  private Connection(Closeable socket, OutputStream out) {
    this.socket = socket;
    writer = new SharedFrameWriter(out);
    table = new StreamTable(writer, windows);
    pings = new Pings(writer);
  }

  /**
   * Takes over the socket, exchanges prefaces, and starts the reader thread. The server's preface is the first sign
   * that it speaks HTTP/2 and accepts our certificate. The socket's timeout applies only until that arrives.
   */
  public static Connection open(Socket socket) throws IOException {
    var connection = new Connection(socket, socket.getOutputStream());
    connection.writer.preface();
    var reader = connection.reader(socket.getInputStream());
    reader.readPreface();
    socket.setSoTimeout(0); // before the reader starts, because a read keeps the timeout with which it began
    Threads.startPlatform("http2 reader", () -> reader.run(connection));
    return connection;
  }

  /** Reconstructs the first exchanges of a closed {@code etcdctl-quick} connection from the bytes it received. */
  public static List<Exchange> replay(InputStream received, int count) throws IOException {
    var connection = new Connection(() -> {}, OutputStream.nullOutputStream());
    var exchanges = new ArrayList<Exchange>();
    while (exchanges.size() < count) {
      exchanges.add(connection.start(List.of(), new Mailbox(Integer.MAX_VALUE))); // nobody reads until the end
    }
    var reader = connection.reader(received);
    reader.readPreface();
    reader.run(connection);
    return exchanges;
  }

  private ConnectionReader reader(InputStream in) {
    return new ConnectionReader(new FrameReader(in), writer, table, windows, pings);
  }

  public Exchange start(List<HeaderField> fields) {
    return start(fields, new Mailbox(Http2Limits.MAILBOX_ITEMS_MAX));
  }

  private Exchange start(List<HeaderField> fields, Mailbox mailbox) {
    var stream = table.open(fields, false, mailbox);
    return new Exchange(stream, mailbox, table, windows, writer);
  }

  /** Whether a new stream would be refused before it begins. */
  public boolean hasEnded() {
    return table.hasEnded();
  }

  /** Sends a ping. Returns false if there is no response before the deadline. */
  public boolean ping(Deadline deadline) throws InterruptedException {
    return pings.ping(deadline);
  }

  /** Returns true only to the first caller, which must then send the pings. Servers reject too frequent pings. */
  public boolean claimKeepAlive() {
    return !keptAlive.getAndSet(true);
  }

  public boolean isIdle() {
    return table.isEmpty();
  }

  /** Closes the connection, and fails every stream with the reason. */
  public void abort(String reason) {
    table.failAll(reason);
    close();
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException alreadyClosed) {
      // The connection is unusable either way.
      return;
    }
  }
}
