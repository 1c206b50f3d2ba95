/* lock and elect: creates the candidate's key with the requests of Candidacy.java. If it must wait, Java takes over. */
#include "quick.h"

#include <stdio.h>
#include <string.h>

/* The TTL of a candidate in an election, as in etcd's client. */
enum { ELECT_SECONDS = 60 };
enum { TARGET_CREATE = 1, SORT_ASCEND = 1, SORT_BY_CREATE = 2 };

/* Returns NAME/ followed by the suffix. */
static struct bytes below_name(const char *suffix) {
  size_t length = line.words[0].length + 1 + strlen(suffix);
  char *key = allocate(length + 1);
  snprintf(key, length + 1, "%s/%s", (const char *)line.words[0].at, suffix);
  return (struct bytes){(const unsigned char *)key, length};
}

static void put_oldest(void) {
  put_prefix(1, below_name(""));
  put_number(3, 1);
  put_number(5, SORT_ASCEND);
  put_number(6, SORT_BY_CREATE);
}

void put_recipe(void) {
  if (line.command == LOCK ? line.count == 0 : line.count != (line.listen ? 1 : 2)) {
    hand_over();
  }
  for (const char *endpoint = line.endpoints; endpoint != NULL; endpoint = next_endpoint(endpoint)) {
    if (!channel_select(endpoint)) {
      hand_over(); /* the renewals may need any of them */
    }
  }
  if (line.listen) {
    line.method = "KV/Range";
    put_oldest();
  } else {
    put_number(1, line.command == LOCK ? line.ttl : ELECT_SECONDS);
  }
}

/* Builds a transaction that puts the key and reads the oldest one, or only reads the key if it exists. */
static struct bytes candidacy(struct bytes key, int64_t lease) {
  begin_request();
  size_t outer = open_field(1);
  put_number(2, TARGET_CREATE);
  put_bytes(3, key);
  put_any_number(5, 0);
  close_field(outer);

  outer = open_field(2);
  size_t inner = open_field(2);
  put_bytes(1, key);
  put_bytes(2, line.command == ELECT ? line.words[1] : (struct bytes){0});
  put_number(3, lease);
  close_field(inner);
  close_field(outer);

  outer = open_field(2);
  inner = open_field(1);
  put_oldest();
  close_field(inner);
  close_field(outer);

  outer = open_field(3);
  inner = open_field(1);
  put_bytes(1, key);
  close_field(inner);
  close_field(outer);
  return end_request();
}

/* The first response is a lease, or the leader for --listen. As in Go, signals kill the process until it arrives. */
void become_candidate(struct bytes first_answer) {
  note_call(line.method);
  hold_signals();
  uint64_t lease = find_field(first_answer, 2).value;
  if (line.listen || lease == 0) {
    hand_over();
  }
  char id[17];
  snprintf(id, sizeof id, "%llx", (unsigned long long)lease);
  struct bytes key = below_name(id), answer = ask_repeatable("KV/Txn", candidacy(key, (int64_t)lease));
  note_call("KV/Txn");
  struct bytes oldest = find_field(find_field(find_field(answer, 3).content, 1).content, 2).content;
  struct bytes oldest_key = find_field(oldest, 1).content;
  bool first = find_field(answer, 2).value != 0 && oldest_key.length == key.length &&
      memcmp(oldest_key.at, key.at, key.length) == 0;
  if (!first || !is_plain_output()) {
    hand_over();
  }
  hold(first_answer, oldest, find_field(find_field(answer, 1).content, 3).value);
}
