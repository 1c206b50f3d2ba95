package dev.keelson.agent.hollow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.client.Transport;
import java.io.InputStream;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class RoundRobinTransportTest {
  private static final Transport.Request REQUEST = new Transport.Request("GET", "/api", "", new byte[0]);

  private final RoundRobinTransport transport =
      new RoundRobinTransport(List.of(new Responding(200), new Responding(201)));

  @Test
  void requests_use_the_connections_in_turn() {
    assertEquals(List.of(200, 201, 200), Stream.generate(() -> transport.send(REQUEST).status()).limit(3).toList());
  }

  @Test
  void streams_use_the_first_connection() {
    assertEquals(List.of(200, 200), Stream.generate(() -> transport.open(REQUEST).status()).limit(2).toList());
  }

  /** The status tells the connections apart. */
  private record Responding(int status) implements Transport {
    @Override
    public Response send(Request request) {
      return new Response(status, new byte[0]);
    }

    @Override
    public StreamingResponse open(Request request) {
      return new StreamingResponse(status, InputStream.nullInputStream());
    }
  }
}
