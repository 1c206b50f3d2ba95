/*
 * The beginning of an etcdctl command, without Java, which takes longer to start than most commands take. This program sends
 * the first requests, prints plain successes, and holds locks that were free. All else is handed over to the Java program, so
 * that messages have one place. docs/decisions/0009-etcdctl.md has more.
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

/* Commands that differ in their flags, their request or their output. The words of NAMES are the fields of its request. */
enum command {
  GET = 1 << 0, PUT = 1 << 1, DEL = 1 << 2, GRANT = 1 << 3, HEALTH = 1 << 4, WATCH = 1 << 5, LOCK = 1 << 6, ELECT = 1 << 7,
  TXN = 1 << 8, NAMES = 1 << 9, USER_GET = 1 << 10, USER_ADD = 1 << 11, PASSWD = 1 << 12, PERMIT = 1 << 13,
  FORBID = 1 << 14, MEMBERS = 1 << 15, STATUS = 1 << 16, REVOKE = 1 << 17, TIME_TO_LIVE = 1 << 18, RENEW = 1 << 19,
  NAME_LIST = 1 << 20, ANY = (1 << 21) - 1
};

/* Further words are only in line.texts. */
enum { WORDS_MAX = 4 };

/* The command line with the environment, once every flag in it is known. */
struct line {
  int command;
  const char *method; /* of the first request */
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

/* handover.c: Java takes the place of this process. Handover.java has the meaning of the notes. */
void prepare_handover(char **command);
void catch_alarm(void);
void out_of_time(int signal);          /* handles the timer, except while a lock is held */
void set_timer(int64_t millis);        /* 0 stops it */
void note(const char *text);           /* both stop the timer */
void note_for_now(const char *text);   /* until the next note of either kind */
void note_call(const char *method);    /* Java takes its outcome from the record, and does not send it again */
void record_up_to(size_t bytes);       /* of what the server sends from now on */
void record(const void *from, size_t length);
void hold_signals(void);
_Noreturn void hand_over(void);
void *allocate(size_t length);

/* proto.c: one request is written at a time. */
void begin_request(void);
void put_number(int field, int64_t value);        /* omits 0 */
void put_any_number(int field, int64_t value);
void put_bytes(int field, struct bytes value);    /* omits an empty value */
void put_any_bytes(int field, struct bytes value);
size_t open_field(int field);                     /* for a message within the message */
void close_field(size_t opened);
struct bytes end_request(void);
struct field {
  uint64_t number;
  uint64_t value;       /* of a number */
  struct bytes content; /* of all else */
};
bool take_field(struct bytes *from, struct field *field);
struct field find_field(struct bytes message, uint64_t number); /* the last one; all zero if there is none */

/* request.c, txn.c */
struct bytes request(void);
struct bytes login_request(void); /* empty without --user */
void put_prefix(int field, struct bytes prefix); /* and the end of the range in the next field */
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
void stand_in_line(struct bytes first_answer);
void hold(struct bytes granted, struct bytes pair, uint64_t revision);
int start_command(struct bytes key, uint64_t revision); /* returns the process ID */
void put_watch(void);
void watch(struct bytes request);

/* channel.c: a connection, with TLS if need be. All functions wait; the timer in handover.c ends that. */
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
