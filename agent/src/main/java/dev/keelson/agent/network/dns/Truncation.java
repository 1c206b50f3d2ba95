package dev.keelson.agent.network.dns;

import java.util.List;
import java.util.Optional;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;

/**
 * Truncates a response to a size limit. The library drops whole sets of records, which leaves resolvers that never
 * retry over TCP without any address; this keeps as many records as fit.
 */
final class Truncation {
  /** The size of the smallest record: a compressed name, type, class, TTL and length. */
  private static final int RECORD_BYTES_MIN = 12;

  private Truncation() {}

  static byte[] toWire(Message reply, int sizeMax) {
    var wire = reply.toWire(sizeMax);
    if (!isTruncated(wire)) {
      return wire; // Additional records are optional, and their loss does not set the flag.
    }
    var answers = reply.getSection(Section.ANSWER);
    int fitting = 0;
    int tooMany = Math.min(answers.size(), sizeMax / RECORD_BYTES_MIN) + 1;
    while (tooMany - fitting > 1) {
      int count = (fitting + tooMany) / 2;
      if (truncated(reply, answers.subList(0, count)).length <= sizeMax) {
        fitting = count;
      } else {
        tooMany = count;
      }
    }
    return truncated(reply, answers.subList(0, fitting));
  }

  private static boolean isTruncated(byte[] wire) {
    return (wire[2] & 0x02) != 0;
  }

  private static byte[] truncated(Message reply, List<Record> answers) {
    var cut = reply.clone();
    List.of(Section.ANSWER, Section.AUTHORITY, Section.ADDITIONAL).forEach(cut::removeAllRecords);
    cut.getHeader().setFlag(Flags.TC);
    answers.forEach(record -> cut.addRecord(record, Section.ANSWER));
    Optional.ofNullable(reply.getOPT()).ifPresent(options -> cut.addRecord(options, Section.ADDITIONAL));
    return cut.toWire();
  }
}
