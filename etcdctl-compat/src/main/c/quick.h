/*
 * etcdctl's most frequent commands without Java, which takes longer to start than they take. Whatever is not certain to go
 * well is handed over to the Java program, so there is one place for every message. docs/decisions/0009-etcdctl.md has more.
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

enum command { GET = 1, PUT = 2, DEL = 4, GRANT = 8, HEALTH = 16, ANY = 31 };

enum { WORDS_MAX = 2 };

/* The command line with the environment, once every flag in it is known. */
struct line {
  int command;
  struct bytes words[WORDS_MAX];
  int count;
  const char *endpoints, *cacert, *cert, *key;
  int64_t timeout_ms, limit, revision, lease, order, target, serializable;
  int64_t unverified, prefix, from_key, keys_only, values_only, previous, ignore_lease, ignore_value;
};
extern struct line line;

/* handover.c: Java takes the place of this process. */
enum { RECORD_BYTES_MAX = 48 << 10 };
struct record {
  unsigned char bytes[RECORD_BYTES_MAX];
  size_t length;
};
extern struct record record; /* what the server sent, for Java to look at in case of doubt */
void prepare_handover(char **command);
void catch_alarm(void);
void hand_over_after(int64_t millis); /* 0 stops the timer */
void never_repeat(void);              /* the request is about to be sent */
_Noreturn void hand_over(void);
void *allocate(size_t length);

/* line.c */
void read_line(int count, char **arguments);

/* message.c: requests as protobuf, and what is printed of the answers. */
struct bytes request(const char **path);
bool is_whole(struct bytes answer);
bool has_only_header(struct bytes answer);
void print(struct bytes answer);

/* value.c */
struct bytes read_value(void);

/* channel.c: a connection, with TLS if need be. All functions wait; the timer in handover.c ends that. */
bool channel_open(const char *endpoint, size_t length);
const char *channel_scheme(void);
const char *channel_authority(void);
bool channel_read(void *to, size_t length);
bool channel_write(const void *from, size_t length);
void channel_close(void);

/* tls.c */
bool tls_open(int socket, const char *host);
bool tls_read(void *to, size_t length);
bool tls_write(const void *from, size_t length);
void tls_close(void);

/* call.c */
bool greet(void);
bool ask(const char *path, struct bytes message, struct bytes *answer);

#endif
