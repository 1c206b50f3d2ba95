package dev.keelson.agent.network.dns;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** Parses DNS queries and builds their responses. Thread-safe. */
final class Responder {
  private static final Logger LOG = LoggerFactory.getLogger(Responder.class);
  /** The UDP size limit without EDNS (RFC 1035), and the largest that avoids fragmentation (DNS flag day). */
  private static final int DATAGRAM_DEFAULT = 512;
  private static final int DATAGRAM_MAX = 1_232;

  private static final int HEADER_BYTES = 12;

  /** Limits a CNAME chain, because two services may refer to each other. */
  private static final int ALIASES_MAX = 8;

  private final Zone zone;
  private final Upstreams upstreams;
  private final RandomGenerator random;

  Responder(Zone zone, Upstreams upstreams, RandomGenerator random) {
    this.zone = zone;
    this.upstreams = upstreams;
    this.random = random;
  }

  /** A parsed query, with the result of its lookup in the cluster's zone. */
  record ParsedQuery(Message message, Record record, ZoneResult answer) {
    /** Whether the query may need an upstream server. */
    boolean needsUpstream() {
      return answer instanceof ZoneResult.OutsideZone || answer instanceof ZoneResult.Alias;
    }

    Upstreams.Dnssec dnssec() {
      return Upstreams.Dnssec.of(message);
    }
  }

  sealed interface ParseResult {
    record Valid(ParsedQuery question) implements ParseResult {}

    /** An invalid or unsupported query, with its error response. */
    record Invalid(Message answer) implements ParseResult {}

    /** Not a query. It gets no response, or two servers could send messages to each other forever. */
    record NotAQuery() implements ParseResult {}
  }

  ParseResult parse(byte[] wire) {
    if (wire.length < HEADER_BYTES || (wire[2] & 0x80) != 0) {
      return new ParseResult.NotAQuery();
    }
    Message message;
    try {
      message = new Message(wire);
    } catch (IOException | RuntimeException _) {
      return new ParseResult.Invalid(errorResponse(wire, Rcode.FORMERR));
    }
    var question = Optional.ofNullable(message.getQuestion());
    if (message.getHeader().getOpcode() != Opcode.QUERY) {
      return new ParseResult.Invalid(errorResponse(wire, Rcode.NOTIMP));
    }
    if (message.getHeader().getCount(Section.QUESTION) != 1 || question.isEmpty()) {
      return new ParseResult.Invalid(errorResponse(wire, Rcode.FORMERR));
    }
    if (question.get().getDClass() != DClass.IN) {
      return new ParseResult.Invalid(errorResponse(wire, Rcode.REFUSED));
    }
    return new ParseResult.Valid(new ParsedQuery(message, question.get(),
        zone.find(question.get().getName(), question.get().getType())));
  }

  /** Builds an error response that contains only the query's ID and the code. */
  private static Message errorResponse(byte[] wire, int code) {
    var message = new Message(((wire[0] & 0xff) << 8) | (wire[1] & 0xff));
    message.getHeader().setFlag(Flags.QR);
    message.getHeader().setRcode(code);
    return message;
  }

  /** Builds the response. Blocks if {@link ParsedQuery#needsUpstream}. */
  byte[] answer(ParsedQuery question, boolean datagram) {
    int offered = Optional.ofNullable(question.message().getOPT()).map(OPTRecord::getPayloadSize).orElse(0);
    int sizeMax = datagram ? Math.clamp(offered, DATAGRAM_DEFAULT, DATAGRAM_MAX) : Message.MAXLENGTH;
    try {
      return Truncation.toWire(reply(question, question.answer()), sizeMax);
    } catch (RuntimeException failed) {
      // Any pod can repeat such a query, so it is no warning.
      LOG.debug("DNS query for {} failed", question.record().getName(), failed);
      return reply(question, new ZoneResult.Failed()).toWire();
    }
  }

  private Message reply(ParsedQuery question, ZoneResult answer) {
    var reply = new Message(question.message().getHeader().getID());
    reply.getHeader().setFlag(Flags.QR);
    reply.getHeader().setFlag(Flags.RA);
    for (int flag : new int[] {Flags.RD, Flags.CD}) {
      if (question.message().getHeader().getFlag(flag)) {
        reply.getHeader().setFlag(flag);
      }
    }
    reply.addRecord(question.record(), Section.QUESTION);
    fill(reply, question, answer);
    var options = Optional.ofNullable(question.message().getOPT());
    options.ifPresent(_ -> reply.addRecord(question.dnssec().options(DATAGRAM_MAX), Section.ADDITIONAL));
    return reply;
  }

  private void fill(Message reply, ParsedQuery question, ZoneResult answer) {
    switch (answer) {
      case ZoneResult.Known known -> {
        reply.getHeader().setFlag(Flags.AA);
        shuffled(known.records()).forEach(record -> reply.addRecord(record, Section.ANSWER));
        known.additional().forEach(record -> reply.addRecord(record, Section.ADDITIONAL));
        if (known.records().isEmpty()) {
          reply.addRecord(zone.soaRecord(), Section.AUTHORITY);
        }
      }
      case ZoneResult.Missing _ -> {
        reply.getHeader().setFlag(Flags.AA);
        reply.getHeader().setRcode(Rcode.NXDOMAIN);
        reply.addRecord(zone.soaRecord(), Section.AUTHORITY);
      }
      case ZoneResult.Alias alias -> {
        reply.getHeader().setFlag(Flags.AA);
        followAliases(reply, question, alias);
      }
      case ZoneResult.OutsideZone _ -> forward(reply, question);
      case ZoneResult.Failed _ -> reply.getHeader().setRcode(Rcode.SERVFAIL);
    }
  }

  /** Shuffles the records, because many clients use the first address. */
  private List<Record> shuffled(List<Record> records) {
    if (records.size() < 2) {
      return records;
    }
    var shuffled = new ArrayList<>(records);
    Collections.shuffle(shuffled, random);
    return shuffled;
  }

  private void followAliases(Message reply, ParsedQuery question, ZoneResult.Alias first) {
    int type = question.record().getType();
    ZoneResult answer = first;
    for (int i = 0; i < ALIASES_MAX && answer instanceof ZoneResult.Alias(var record, var target); i++) {
      reply.addRecord(record, Section.ANSWER);
      if (type == Type.CNAME) {
        return;
      }
      answer = zone.find(target, type);
      if (answer instanceof ZoneResult.OutsideZone) {
        copyUpstream(reply, upstreams.forward(Record.newRecord(target, type, DClass.IN), question.dnssec()));
      }
    }
    if (answer instanceof ZoneResult.Known known) {
      known.records().forEach(record -> reply.addRecord(record, Section.ANSWER));
    } else if (answer instanceof ZoneResult.Failed) {
      reply.getHeader().setRcode(Rcode.SERVFAIL);
    }
  }

  private void forward(Message reply, ParsedQuery question) {
    var upstream = upstreams.forward(question.record(), question.dnssec());
    copyUpstream(reply, upstream);
    // Only clients that know the flag get it (RFC 6840).
    if (upstream.isPresent() && upstream.get().getHeader().getFlag(Flags.AD)
        && (question.dnssec().wanted() || question.message().getHeader().getFlag(Flags.AD))) {
      reply.getHeader().setFlag(Flags.AD);
    }
  }

  private static void copyUpstream(Message reply, Optional<Message> upstream) {
    if (upstream.isEmpty()) {
      reply.getHeader().setRcode(Rcode.SERVFAIL);
      return;
    }
    reply.getHeader().setRcode(upstream.get().getRcode());
    for (int section : List.of(Section.ANSWER, Section.AUTHORITY, Section.ADDITIONAL)) {
      upstream.get().getSection(section).stream().filter(record -> !(record instanceof OPTRecord))
          .forEach(record -> reply.addRecord(record, section));
    }
  }
}
