package dev.keelson.agent.pod.probe.wire;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** Servers and ports of a test on its own machine. */
public final class TestServers {
  public static final String HOST = "127.0.0.1";
  private static final ObjectMapper JSON = new ObjectMapper();

  private TestServers() {}

  /** A port that nobody else gets, and where nobody listens. */
  public static Socket deaf() throws IOException {
    var socket = new Socket();
    socket.bind(any());
    return socket;
  }

  static InetSocketAddress any() {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
  }

  /** A server that answers everything like this. */
  public static HttpServer serving(HttpHandler handler) throws IOException {
    var server = HttpServer.create(any(), 0);
    server.createContext("/", handler);
    server.start();
    return server;
  }

  public static void answer(HttpExchange exchange, int status, String body) throws IOException {
    var bytes = body.getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
    exchange.getResponseBody().write(bytes);
    exchange.close();
  }

  /** With single quotes. */
  public static JsonNode json(String text) {
    try {
      return JSON.readTree(text.replace('\'', '"'));
    } catch (JsonProcessingException wrong) {
      throw new IllegalArgumentException(text, wrong);
    }
  }
}
