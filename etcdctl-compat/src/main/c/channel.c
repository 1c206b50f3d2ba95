/* Parses an endpoint, and reads and writes its TCP or TLS connection. */
#define _GNU_SOURCE
#include "quick.h"

#include <errno.h>
#include <netdb.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

/* Longer addresses are left to Java, so that the header's length fits into one HPACK byte. */
enum { ADDRESS_BYTES_MAX = 100 };

static int connection = -1;
static bool secure;
static char address[ADDRESS_BYTES_MAX + 1], parts[ADDRESS_BYTES_MAX + 1], *host, *port;

/* Splits "host:port" or "[host]:port", and rejects anything else. */
static bool split(char *text) {
  port = strrchr(text, ':');
  if (port == NULL) {
    return false;
  }
  *port++ = 0;
  size_t length = strlen(text), digits = strspn(port, "0123456789");
  if (digits == 0 || digits > 5 || port[digits] != 0 || atoi(port) > UINT16_MAX) { /* glibc would truncate it */
    return false;
  }
  bool bracketed = length > 2 && text[0] == '[' && text[length - 1] == ']';
  if (bracketed) {
    text[length - 1] = 0;
    text++;
  }
  host = text;
  const char *allowed = bracketed ? "0123456789abcdefABCDEF:." :
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-.";
  return *text != 0 && text[strspn(text, allowed)] == 0;
}

/* Connects to a name's first IPv4 address, as Java does. */
bool channel_connect(void) {
  struct addrinfo wanted = {.ai_family = strchr(host, ':') == NULL ? AF_INET : AF_INET6, .ai_socktype = SOCK_STREAM};
  struct addrinfo *found;
  if (getaddrinfo(host, port, &wanted, &found) != 0) {
    return false;
  }
  int on = 1;
  connection = socket(found->ai_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
  bool connected = connection >= 0 && connect(connection, found->ai_addr, found->ai_addrlen) == 0 &&
      setsockopt(connection, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on) == 0;
  freeaddrinfo(found);
  return connected;
}

const char *next_endpoint(const char *endpoint) {
  const char *comma = strchr(endpoint, ',');
  return comma == NULL ? NULL : comma + 1;
}

bool channel_select(const char *endpoint) {
  size_t length = strcspn(endpoint, ",");
  static const char http[] = "http://", https[] = "https://";
  bool plain = strncmp(endpoint, http, sizeof http - 1) == 0;
  bool encrypted = strncmp(endpoint, https, sizeof https - 1) == 0;
  bool files = line.cacert != NULL || line.cert != NULL || line.key != NULL;
  size_t scheme = plain ? sizeof http - 1 : encrypted ? sizeof https - 1 : 0;
  secure = encrypted || files;
  if ((plain && files) || length < scheme || length - scheme > ADDRESS_BYTES_MAX) {
    return false; /* Java also validates TLS files that an http:// endpoint does not need */
  }
  memcpy(address, endpoint + scheme, length - scheme);
  address[length - scheme] = 0;
  return split(strcpy(parts, address)) && (!secure || tls_is_configured());
}

bool channel_handshake(void) {
  return !secure || tls_open(connection, host);
}

void channel_abort(void) {
  shutdown(connection, SHUT_RDWR);
}

const char *channel_scheme(void) {
  return secure ? "https" : "http";
}

const char *channel_authority(void) {
  return address;
}

bool channel_is_readable_within(int millis) {
  return (secure && tls_has_pending()) || poll(&(struct pollfd){.fd = connection, .events = POLLIN}, 1, millis) != 0;
}

bool channel_read(void *to, size_t length) {
  if (secure) {
    return tls_read(to, length);
  }
  for (char *at = to; length > 0;) {
    ssize_t got = recv(connection, at, length, MSG_WAITALL);
    if (got <= 0) {
      return false;
    }
    at += got;
    length -= (size_t)got;
  }
  return true;
}

bool channel_write(const void *from, size_t length) {
  if (secure) {
    return tls_write(from, length);
  }
  for (const char *at = from; length > 0;) {
    ssize_t sent = send(connection, at, length, 0);
    if (sent < 0) {
      return false;
    }
    at += sent;
    length -= (size_t)sent;
  }
  return true;
}

void channel_close(void) {
  tls_close();
  close(connection);
  connection = -1;
}
