package dev.keelson.acceptance.machine;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** A name server for one network: 127.0.0.1:53, with the records of a file, a line each: name, type, data. */
public final class NameServer {
  private static final int QUESTION_BYTES_MAX = 512;
  private static final int TTL_SECONDS = 60;

  private NameServer() {}

  /** Prints a line when questions may come, and answers them until it is killed. */
  public static void main(String[] file) throws IOException {
    var records = new ArrayList<Record>();
    for (var line : Files.readAllLines(Path.of(file[0]))) {
      var parts = line.split(" ", 3);
      records.add(Record.fromString(
          Name.fromString(parts[0]), Type.value(parts[1]), DClass.IN, TTL_SECONDS, parts[2], Name.root));
    }
    try (var socket = new DatagramSocket(53, InetAddress.getLoopbackAddress())) {
      System.out.println("ready");
      var packet = new DatagramPacket(new byte[QUESTION_BYTES_MAX], QUESTION_BYTES_MAX);
      while (true) {
        packet.setLength(QUESTION_BYTES_MAX);
        socket.receive(packet);
        var answer = answer(new Message(Arrays.copyOf(packet.getData(), packet.getLength())), records).toWire();
        socket.send(new DatagramPacket(answer, answer.length, packet.getSocketAddress()));
      }
    }
  }

  private static Message answer(Message question, Iterable<Record> records) {
    var answer = new Message(question.getHeader().getID());
    answer.getHeader().setFlag(Flags.QR);
    answer.getHeader().setFlag(Flags.RA);
    answer.addRecord(question.getQuestion(), Section.QUESTION);
    answer.getHeader().setRcode(Rcode.NXDOMAIN);
    for (var record : records) {
      if (record.getName().equals(question.getQuestion().getName())) {
        answer.getHeader().setRcode(Rcode.NOERROR);
        if (record.getType() == question.getQuestion().getType()) {
          answer.addRecord(record, Section.ANSWER);
        }
      }
    }
    return answer;
  }
}
