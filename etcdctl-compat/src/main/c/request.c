/* Builds each command's first request. It must equal Java's request, for a command line that Java accepts. */
#include "quick.h"

#include <string.h>
#include <strings.h>

static void require(bool condition) {
  if (!condition) {
    hand_over();
  }
}

/* ---- keys ---- */

/* A NUL byte: the lowest key, or as range_end no upper bound. */
static const struct bytes ZERO = {(const unsigned char *)"", 1};

/* Returns a prefix's range_end: drops trailing 0xff bytes, and increments the last byte. */
static struct bytes after_prefix(struct bytes prefix) {
  while (prefix.length > 0 && prefix.at[prefix.length - 1] == 0xff) {
    prefix.length--;
  }
  if (prefix.length == 0) {
    return ZERO;
  }
  unsigned char *after = allocate(prefix.length);
  memcpy(after, prefix.at, prefix.length);
  after[prefix.length - 1]++;
  return (struct bytes){after, prefix.length};
}

void put_prefix(int field, struct bytes prefix) {
  put_bytes(field, prefix.length == 0 ? ZERO : prefix);
  put_bytes(field + 1, after_prefix(prefix));
}

/* Puts key and range_end, from the arguments that begin at "word", into this field and the next. */
static void put_range(int field, int word) {
  int count = line.count - word;
  require(count == 1 ? !(line.prefix && line.from_key) : count == 2 && !line.prefix && !line.from_key);
  struct bytes key = line.words[word];
  if (line.prefix) {
    put_prefix(field, key);
  } else {
    put_bytes(field, line.from_key && key.length == 0 ? ZERO : key);
    put_bytes(field + 1, line.from_key ? ZERO : line.words[word + 1]);
  }
}

static void put_get(void) {
  put_range(1, 0);
  put_number(3, line.limit);
  put_number(4, line.revision);
  /* Keys are in this order anyway, and without an explicit order the server can stop at the limit. */
  put_number(5, line.target == 0 && line.order == 1 ? 0 : line.order);
  put_number(6, line.target);
  put_number(7, line.serializable);
  put_number(8, line.keys_only);
}

static void put_put(void) {
  require(line.count == 1 || (line.count == 2 && !line.ignore_value));
  put_bytes(1, line.words[0]);
  put_bytes(2, line.ignore_value || line.count == 2 ? line.words[1] : read_input(UNTIL_END));
  put_number(3, line.lease);
  put_number(4, line.previous);
  put_number(5, line.ignore_value);
  put_number(6, line.ignore_lease);
}

/* ---- users and roles ---- */

/* Accepts only printable ASCII, because Java would replace invalid UTF-8. */
static void put_text(int field, struct bytes text) {
  for (size_t i = 0; i < text.length; i++) {
    require(text.at[i] >= ' ' && text.at[i] <= '~');
  }
  put_bytes(field, text);
}

/* Returns the text before the first colon, and puts the remainder into *rest. Without a colon, rest->at is NULL. */
static struct bytes split_at_colon(struct bytes whole, struct bytes *rest) {
  const unsigned char *colon = memchr(whole.at, ':', whole.length);
  size_t length = colon == NULL ? whole.length : (size_t)(colon - whole.at);
  *rest = colon == NULL ? (struct bytes){0} : (struct bytes){colon + 1, whole.length - length - 1};
  return (struct bytes){whole.at, length};
}

struct bytes login_request(void) {
  struct bytes name = text_bytes(line.user), password = text_bytes(line.password);
  if (name.length == 0) {
    return name;
  }
  if (password.length == 0) {
    name = split_at_colon(name, &password);
  }
  require(name.length > 0 && password.at != NULL); /* Java prompts for a password */
  begin_request();
  put_text(1, name);
  put_text(2, password);
  return end_request();
}

static struct bytes read_password(void) {
  require(!line.interactive);
  struct bytes input = read_input(UNTIL_ONE_LINE);
  const unsigned char *end = memchr(input.at, '\n', input.length);
  require(end != NULL && end > input.at && input.at[0] != ' ' && end[-1] != ' '); /* Java strips blanks */
  return (struct bytes){input.at, (size_t)(end - input.at)};
}

static void put_user_add(void) {
  struct bytes password, name = split_at_colon(line.words[0], &password);
  require(name.length > 0);
  put_text(1, name);
  if (line.no_password) {
    size_t options = open_field(3);
    put_number(1, true);
    close_field(options);
  } else {
    put_text(2, *line.new_password != 0 ? text_bytes(line.new_password) : password.at != NULL ? password : read_password());
  }
}

static void put_permission(void) {
  static const char *const types[] = {"read", "write", "readwrite"};
  require(line.count > 2);
  int type = 0;
  while (strcasecmp((const char *)line.words[1].at, types[type]) != 0) {
    require(++type < 3);
  }
  put_text(1, line.words[0]);
  size_t permission = open_field(2);
  put_number(1, type);
  put_range(2, 2);
  close_field(permission);
}

static void put_names(void) {
  for (int i = 0; i < line.count; i++) {
    put_text(1 + i, line.words[i]);
  }
}

/* ---- all commands ---- */

static void put_health(void) {
  require(is_plain_output() && strchr(line.endpoints, ',') == NULL);
  put_bytes(1, text_bytes("health"));
}

static void put_status(void) {
  if (line.cluster) {
    line.method = "Cluster/MemberList";
    put_number(1, true);
  }
}

struct bytes request(void) {
  begin_request();
  switch (line.command) {
    case GET: put_get(); break;
    case PUT: put_put(); break;
    case DEL: put_range(1, 0); put_number(3, line.previous); break;
    case TXN: put_txn(); break;
    case WATCH: put_watch(); break;
    case LOCK:
    case ELECT: put_recipe(); break;
    case GRANT: put_number(1, number(line.words[0], 10)); break;
    case REVOKE:
    case RENEW:
    case TIME_TO_LIVE: put_number(1, number(line.words[0], 16)); put_number(2, line.keys); break;
    case NAME_LIST: break;
    case NAMES:
    case USER_GET: put_names(); break;
    case USER_ADD: put_user_add(); break;
    case PASSWD: put_names(); put_text(2, read_password()); break;
    case PERMIT: put_permission(); break;
    case FORBID: put_text(1, line.words[0]); put_range(2, 1); break;
    case MEMBERS: put_number(1, !line.serializable); break;
    case STATUS: put_status(); break;
    case HEALTH: put_health(); break;
    default: hand_over();
  }
  return end_request();
}
