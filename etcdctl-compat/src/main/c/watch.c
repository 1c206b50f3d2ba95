/* watch: prints events until an error or a special response arrives. Java then continues at the next revision. */
#include "quick.h"

#include <stdio.h>

/* Field numbers of WatchResponse, Event and KeyValue. */
enum { HEADER = 1, CREATED = 3, CANCELED = 4, EVENTS = 11, HEADER_REVISION = 3 };
enum { TYPE = 1, PAIR = 2, PREVIOUS_PAIR = 3, MOD_REVISION = 3 };

void put_watch(void) {
  int count = line.count_before_dashes < 0 ? line.count : line.count_before_dashes;
  if (count < 1 || count > (line.prefix ? 1 : 2) || line.count_before_dashes == line.count) {
    hand_over();
  }
  size_t create = open_field(1);
  if (line.prefix) {
    put_prefix(1, line.words[0]);
  } else {
    put_bytes(1, line.words[0]);
    put_bytes(2, count == 2 ? line.words[1] : (struct bytes){0});
  }
  put_number(3, line.revision);
  put_number(4, line.progress);
  put_number(6, line.previous);
  close_field(create);
}

static void continue_after(uint64_t revision) {
  char text[32];
  snprintf(text, sizeof text, " revision=%llu", (unsigned long long)revision + 1);
  note_for_now(text);
}

/* Returns the revision of the last event; 0 if there is none, or if one is malformed. */
static uint64_t events(struct bytes response, bool printed) {
  uint64_t revision = 0;
  struct field field;
  while (response.length > 0 && take_field(&response, &field)) {
    if (field.number != EVENTS) {
      continue;
    }
    uint64_t type = find_field(field.content, TYPE).value;
    struct field pair = find_field(field.content, PAIR), previous = find_field(field.content, PREVIOUS_PAIR);
    if (printed) {
      print_line(text_bytes(type == 0 ? "PUT" : "DELETE"));
    }
    revision = find_field(pair.content, MOD_REVISION).value;
    if (type > 1 || revision == 0 || revision >= INT64_MAX ||
        (previous.number != 0 && !print_pair(previous.content, printed)) || !print_pair(pair.content, printed)) {
      return 0;
    }
  }
  return revision;
}

static bool take_response(struct bytes response) {
  struct field header = find_field(response, HEADER); /* missing if the response is malformed */
  uint64_t revision = find_field(header.content, HEADER_REVISION).value;
  if (header.number == 0 || revision >= INT64_MAX || find_field(response, CANCELED).value != 0) {
    return false;
  }
  if (find_field(response, CREATED).value != 0) {
    if (line.revision == 0) {
      continue_after(revision);
    }
    return is_plain_output() && !line.progress && line.count_before_dashes < 0;
  }
  if (events(response, false) == 0) {
    return false;
  }
  continue_after(events(response, true));
  flush_output();
  return true;
}

void watch(struct bytes request) {
  record_up_to(0);
  set_timer(0);
  follow(line.method, request, take_response);
}
