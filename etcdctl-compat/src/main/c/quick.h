/*
 * Runs the first part of an etcdctl command in C, because Java takes longer to start than most commands take. This
 * program sends the first requests, prints simple successful results, and holds locks that were free. For everything
 * else it execs the Java program ("hands over"), so that error messages exist only once. It passes its progress in an
 * environment variable (the "notes"), and the server's bytes in a memfd (the "record").
 *
 * Start at main.c. There is one thread, and a SIGALRM handler for timeouts. See docs/decisions/0009-etcdctl.md.
 */
#ifndef QUICK_H
#define QUICK_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct bytes {
  const unsigned char *at;
  size_t length;
};

/* One bit for each kind of command. NAMES stands for commands whose arguments are the request's fields, in order. */
enum command {
  GET = 1 << 0, PUT = 1 << 1, DEL = 1 << 2, GRANT = 1 << 3, HEALTH = 1 << 4, WATCH = 1 << 5, LOCK = 1 << 6, ELECT = 1 << 7,
  TXN = 1 << 8, NAMES = 1 << 9, USER_GET = 1 << 10, USER_ADD = 1 << 11, PASSWD = 1 << 12, PERMIT = 1 << 13,
  FORBID = 1 << 14, MEMBERS = 1 << 15, STATUS = 1 << 16, REVOKE = 1 << 17, TIME_TO_LIVE = 1 << 18, RENEW = 1 << 19,
  NAME_LIST = 1 << 20, ANY = (1 << 21) - 1
};

/* Further arguments are only in line.texts. */
enum { WORDS_MAX = 4 };

/* The parsed command line and environment variables. */
struct line {
  int command;
  const char *method; /* the gRPC method of the first request */
  struct bytes words[WORDS_MAX];
  char **texts;       /* all words, followed by NULL */
  int count, count_before_dashes; /* the latter is -1 without "--" */
  const char *endpoint; /* points into endpoints, at the one in use */
  const char *endpoints, *cacert, *cert, *key, *user, *password, *new_password;
  int64_t timeout_ms, dial_ms, format, limit, revision, lease, order, target, serializable, ttl;
  int64_t unverified, hex, prefix, from_key, keys_only, values_only, previous, ignore_lease, ignore_value;
  int64_t progress, listen, interactive, no_password, cluster, keys, only_for_java;
};
extern struct line line;

/* line.c */
void read_line(int count, char **arguments);
struct bytes text_bytes(const char *text);
int64_t number(struct bytes text, int radix);
bool is_plain_output(void);

/* handover.c: replaces this process with Java. Handover.java explains the notes. */
void prepare_handover(char **command);
void catch_alarm(void);
void out_of_time(int signal);          /* handles the timer, except while a lock is held */
void set_timer(int64_t millis);        /* 0 stops it */
void note(const char *text);           /* appends a note; stops the timer */
void note_for_now(const char *text);   /* the same, but the next note replaces it */
void note_call(const char *method);    /* makes Java read this call's response from the record */
void record_up_to(size_t bytes);       /* limits how much more is recorded */
void record(const void *from, size_t length);
void hold_signals(void);
_Noreturn void hand_over(void);
void *allocate(size_t length);

/* proto.c: encodes one protobuf request at a time, and decodes responses. */
void begin_request(void);
void put_number(int field, int64_t value);        /* omits 0 */
void put_any_number(int field, int64_t value);
void put_bytes(int field, struct bytes value);    /* omits an empty value */
void put_any_bytes(int field, struct bytes value);
size_t open_field(int field);                     /* begins a nested message */
void close_field(size_t opened);
struct bytes end_request(void);
struct field {
  uint64_t number;
  uint64_t value;       /* the value of a varint field */
  struct bytes content; /* the bytes of any other field */
};
bool take_field(struct bytes *from, struct field *field);
struct field find_field(struct bytes message, uint64_t number); /* the last one; all zero if there is none */

/* request.c, txn.c */
struct bytes request(void);
struct bytes login_request(void); /* empty without --user */
void put_prefix(int field, struct bytes prefix); /* also puts range_end into the next field */
void put_txn(void);

/* print.c */
bool is_whole(struct bytes answer);
bool has_only_header(struct bytes answer);
void print(struct bytes answer);
bool print_pair(struct bytes pair, bool printed); /* false if it is malformed */
void print_line(struct bytes text);
void flush_output(void);

/* input.c */
enum until { UNTIL_END, UNTIL_ONE_LINE, UNTIL_THREE_BLANK_LINES };
struct bytes read_input(enum until until);

/* recipe.c, hold.c, spawn.c, watch.c */
void put_recipe(void);
void become_candidate(struct bytes first_answer);
void hold(struct bytes granted, struct bytes pair, uint64_t revision);
int start_command(struct bytes key, uint64_t revision); /* returns the process ID */
void put_watch(void);
void watch(struct bytes request);

/* channel.c: the TCP or TLS connection. Its functions block; the timer in handover.c provides timeouts. */
const char *next_endpoint(const char *endpoint); /* NULL after the last in the list */
bool channel_select(const char *endpoint);       /* false if only Java can use it */
bool channel_connect(void);
bool channel_handshake(void);
void channel_abort(void);                        /* safe in a signal handler; makes the waiting function fail */
const char *channel_scheme(void);
const char *channel_authority(void);
bool channel_is_readable_within(int millis);
bool channel_read(void *to, size_t length);
bool channel_write(const void *from, size_t length);
void channel_close(void);

/* tls.c */
bool tls_is_configured(void);
bool tls_open(int socket, const char *host);
bool tls_has_pending(void);
bool tls_read(void *to, size_t length);
bool tls_write(const void *from, size_t length);
void tls_close(void);

/* call.c */
bool greet(void);
bool use_token(struct bytes token);
bool ask(const char *method, struct bytes request, struct bytes *answer);
void follow(const char *method, struct bytes request, bool (*listener)(struct bytes message));

/* main.c */
int64_t now_ns(void);
struct bytes ask_repeatable(const char *method, struct bytes request);

#endif
