package dev.keelson.agent.network.dns;

import java.util.List;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;

/** The result of looking up a name of the cluster. */
sealed interface ZoneResult {
  /**
   * The name exists, with or without records of this type.
   *
   * @param additional records that the client will probably request next
   */
  record Known(List<Record> records, List<Record> additional) implements ZoneResult {
    static Known of(List<Record> records) {
      return new Known(records, List.of());
    }
  }

  /** There is no such name. */
  record Missing() implements ZoneResult {}

  /** The name is a CNAME, whose target may need an upstream server. */
  record Alias(Record record, Name target) implements ZoneResult {}

  /** The services are not known yet, or DNS cannot express the records: the API allows labels that are too long. */
  record Failed() implements ZoneResult {}

  /** The name is outside the cluster's zone. */
  record OutsideZone() implements ZoneResult {}
}
