package dev.keelson.serving.http.connection;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.CorruptedFrameException;
import java.io.IOException;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Closes a connection after an exception. Resets and invalid frames are normal, and only logged at debug level. */
public final class BrokenConnection {
  private static final Logger LOG = LoggerFactory.getLogger(BrokenConnection.class);

  private BrokenConnection() {}

  /** Whether the exception is normal. Failed handshakes are wrapped, and clients could fill the log with them. */
  private static boolean isExpected(Throwable cause) {
    return cause instanceof IOException || cause instanceof CorruptedFrameException
        || cause.getCause() instanceof SSLException;
  }

  public static void close(ChannelHandlerContext context, Throwable cause) {
    if (isExpected(cause)) {
      LOG.debug("Client connection failed", cause);
    } else {
      LOG.warn("Closing a client connection after an unexpected error", cause);
    }
    var _ = context.close();
  }
}
