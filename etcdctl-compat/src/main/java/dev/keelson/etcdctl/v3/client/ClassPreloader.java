package dev.keelson.etcdctl.v3.client;

import dev.keelson.api.proto.etcd.ResponseHeader;
import dev.keelson.base.worker.Threads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;

/**
 * Loads the classes for protobuf and the network on a background thread while the main thread parses the command line:
 * each takes Java some 20 ms, which is a tenth of a short command.
 */
public final class ClassPreloader {
  private ClassPreloader() {}

  public static void begin() {
    Threads.startPlatform("head start", ClassPreloader::preload);
  }

  private static void preload() {
    var _ = ResponseHeader.getDefaultInstance();
    var _ = InetAddress.getLoopbackAddress();
    try (var socket = new Socket()) {
      socket.setTcpNoDelay(true);
    } catch (IOException impossible) {
      // Dialing will fail in the same way, with a better message.
    }
  }
}
