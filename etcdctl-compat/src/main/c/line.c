/* Parses the command line and ETCDCTL_* variables. Hands over to Java if it does not know a part. */
#include "quick.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

struct line line = {.count_before_dashes = -1, .endpoints = "127.0.0.1:2379", .user = "", .password = "",
    .new_password = "", .timeout_ms = 5000, .dial_ms = 2000, .ttl = 10, .interactive = true};

static const char *const ORDERS[] = {"", "ASCEND", "DESCEND", NULL};
static const char *const TARGETS[] = {"KEY", "VERSION", "CREATE", "MODIFY", "VALUE", NULL};
static const char *const FORMATS[] = {"simple", "json", "table", "fields", "protobuf", NULL};
static const char *const CONSISTENCIES[] = {"l", "s", NULL};

enum kind { TEXT, TRUTH, NUMBER, HEXADECIMAL, DURATION, CHOICE };

/* The supported flags. Those for ANY command can also be set by environment variables. */
static const struct flag {
  const char *name;
  int commands;
  enum kind kind;
  void *value;
  const char *const *choices;
} FLAGS[] = {
    {"endpoints", ANY, TEXT, &line.endpoints, NULL},
    {"cacert", ANY, TEXT, &line.cacert, NULL},
    {"cert", ANY, TEXT, &line.cert, NULL},
    {"key", ANY, TEXT, &line.key, NULL},
    {"insecure-skip-tls-verify", ANY, TRUTH, &line.unverified, NULL},
    {"command-timeout", ANY, DURATION, &line.timeout_ms, NULL},
    {"dial-timeout", ANY, DURATION, &line.dial_ms, NULL},
    {"user", ANY, TEXT, &line.user, NULL},
    {"password", ANY, TEXT, &line.password, NULL},
    {"write-out", ANY, CHOICE, &line.format, FORMATS},
    {"hex", ANY, TRUTH, &line.hex, NULL},
    {"consistency", GET | MEMBERS, CHOICE, &line.serializable, CONSISTENCIES},
    {"from-key", GET | DEL | PERMIT | FORBID, TRUTH, &line.from_key, NULL},
    {"keys-only", GET, TRUTH, &line.keys_only, NULL},
    {"limit", GET, NUMBER, &line.limit, NULL},
    {"order", GET, CHOICE, &line.order, ORDERS},
    {"prefix", GET | DEL | WATCH | PERMIT | FORBID, TRUTH, &line.prefix, NULL},
    {"print-value-only", GET, TRUTH, &line.values_only, NULL},
    {"rev", GET | WATCH, NUMBER, &line.revision, NULL},
    {"sort-by", GET, CHOICE, &line.target, TARGETS},
    {"ignore-lease", PUT, TRUTH, &line.ignore_lease, NULL},
    {"ignore-value", PUT, TRUTH, &line.ignore_value, NULL},
    {"lease", PUT, HEXADECIMAL, &line.lease, NULL},
    {"prev-kv", PUT | DEL | WATCH, TRUTH, &line.previous, NULL},
    {"progress-notify", WATCH, TRUTH, &line.progress, NULL},
    {"ttl", LOCK, NUMBER, &line.ttl, NULL},
    {"listen", ELECT, TRUTH, &line.listen, NULL},
    {"interactive", USER_ADD | PASSWD, TRUTH, &line.interactive, NULL},
    {"new-user-password", USER_ADD, TEXT, &line.new_password, NULL},
    {"no-password", USER_ADD, TRUTH, &line.no_password, NULL},
    {"detail", USER_GET, TRUTH, &line.only_for_java, NULL},
    {"once", RENEW, TRUTH, &line.only_for_java, NULL},
    {"keys", TIME_TO_LIVE, TRUTH, &line.keys, NULL},
    {"cluster", STATUS, TRUTH, &line.cluster, NULL},
};
enum { FLAGS_COUNT = sizeof FLAGS / sizeof *FLAGS };
static bool given[FLAGS_COUNT];

enum { VARIES = -1 };

static const struct command_words {
  const char *first, *second;
  enum command command;
  int count; /* the number of positional arguments */
  const char *method;
} COMMANDS[] = {
    {"get", NULL, GET, VARIES, "KV/Range"},
    {"put", NULL, PUT, VARIES, "KV/Put"},
    {"del", NULL, DEL, VARIES, "KV/DeleteRange"},
    {"txn", NULL, TXN, 0, "KV/Txn"},
    {"watch", NULL, WATCH, VARIES, "Watch/Watch"},
    {"lock", NULL, LOCK, VARIES, "Lease/LeaseGrant"},
    {"elect", NULL, ELECT, VARIES, "Lease/LeaseGrant"},
    {"lease", "grant", GRANT, 1, "Lease/LeaseGrant"},
    {"lease", "revoke", REVOKE, 1, "Lease/LeaseRevoke"},
    {"lease", "keep-alive", RENEW, 1, "Lease/LeaseKeepAlive"},
    {"lease", "timetolive", TIME_TO_LIVE, 1, "Lease/LeaseTimeToLive"},
    {"lease", "list", NAMES, 0, "Lease/LeaseLeases"},
    {"endpoint", "health", HEALTH, 0, "KV/Range"},
    {"endpoint", "status", STATUS, 0, "Maintenance/Status"},
    {"member", "list", MEMBERS, 0, "Cluster/MemberList"},
    {"alarm", "list", NAMES, 0, "Maintenance/Alarm"},
    {"auth", "enable", NAMES, 0, "Auth/AuthEnable"},
    {"auth", "disable", NAMES, 0, "Auth/AuthDisable"},
    {"auth", "status", NAMES, 0, "Auth/AuthStatus"},
    {"user", "add", USER_ADD, 1, "Auth/UserAdd"},
    {"user", "passwd", PASSWD, 1, "Auth/UserChangePassword"},
    {"user", "get", USER_GET, 1, "Auth/UserGet"},
    {"user", "list", NAME_LIST, 0, "Auth/UserList"},
    {"user", "delete", NAMES, 1, "Auth/UserDelete"},
    {"user", "grant-role", NAMES, 2, "Auth/UserGrantRole"},
    {"user", "revoke-role", NAMES, 2, "Auth/UserRevokeRole"},
    {"role", "add", NAMES, 1, "Auth/RoleAdd"},
    {"role", "get", NAMES, 1, "Auth/RoleGet"},
    {"role", "list", NAME_LIST, 0, "Auth/RoleList"},
    {"role", "delete", NAMES, 1, "Auth/RoleDelete"},
    {"role", "grant-permission", PERMIT, VARIES, "Auth/RoleGrantPermission"},
    {"role", "revoke-permission", FORBID, VARIES, "Auth/RoleRevokePermission"},
};
static int expected_count;

struct bytes text_bytes(const char *text) {
  return (struct bytes){(const unsigned char *)text, strlen(text)};
}

bool is_plain_output(void) {
  return line.format == 0 && !line.hex;
}

/* Parses unsigned digits without overflow, and leaves any other number to Java. */
int64_t number(struct bytes text, int radix) {
  if (text.length == 0 || (radix == 10 && text.length > 1 && text.at[0] == '0')) {
    hand_over();
  }
  int64_t value = 0;
  for (size_t i = 0; i < text.length; i++) {
    int digit = isdigit(text.at[i]) ? text.at[i] - '0' : isxdigit(text.at[i]) ? tolower(text.at[i]) - 'a' + 10 : radix;
    if (digit >= radix || value > (INT64_MAX - digit) / radix) {
      hand_over();
    }
    value = value * radix + digit;
  }
  return value;
}

static int64_t millis(const char *text) {
  static const struct {
    const char *name;
    int64_t millis;
  } units[] = {{"ms", 1}, {"s", 1000}, {"m", 60000}};
  size_t digits = strspn(text, "0123456789");
  for (size_t i = 0; i < sizeof units / sizeof *units; i++) {
    if (digits > 0 && digits < 5 && text[0] != '0' && strcmp(text + digits, units[i].name) == 0) {
      int64_t value = strtoll(text, NULL, 10) * units[i].millis;
      if (value <= 99999999) { /* gRPC's header has room for eight digits */
        return value;
      }
    }
  }
  hand_over();
}

static int64_t choice(const char *const *choices, const char *text) {
  for (int i = 0; choices[i] != NULL; i++) {
    if (strcmp(choices[i], text) == 0) {
      return i;
    }
  }
  hand_over();
}

static int64_t truth(const char *text) {
  static const char *const truths[] = {"false", "true", NULL};
  return choice(truths, text);
}

static void set(const struct flag *flag, const char *text) {
  if (given[flag - FLAGS]) {
    hand_over(); /* Java knows whether a repeated flag accumulates or overrides */
  }
  given[flag - FLAGS] = true;
  if (flag->kind == TEXT) {
    *(const char **)flag->value = text;
    return;
  }
  int64_t *value = flag->value;
  switch (flag->kind) {
    case TRUTH: *value = truth(text); break;
    case NUMBER: *value = number(text_bytes(text), 10); break;
    case HEXADECIMAL: *value = number(text_bytes(text), 16); break;
    case DURATION: *value = millis(text); break;
    default: *value = choice(flag->choices, text);
  }
}

/* Returns how many of the following arguments it has consumed. */
static int read_flag(const char *name, const char *next) {
  size_t length = strcspn(name, "=");
  for (const struct flag *flag = FLAGS; flag < FLAGS + FLAGS_COUNT; flag++) {
    if (strlen(flag->name) != length || memcmp(flag->name, name, length) != 0) {
      continue;
    }
    if (line.command == 0 ? flag->commands != ANY : (flag->commands & line.command) == 0) {
      break;
    }
    bool follows = name[length] == 0 && flag->kind != TRUTH;
    if (follows && next == NULL) {
      break;
    }
    set(flag, follows ? next : name[length] == '=' ? name + length + 1 : "true");
    return follows;
  }
  hand_over();
}

static int read_letter(const char *letter, const char *next) {
  if (letter[0] == 'w' && letter[1] != 0) {
    read_flag("write-out", letter + 1 + (letter[1] == '='));
    return 0;
  }
  if (letter[1] != 0 || (letter[0] != 'w' && letter[0] != 'l')) {
    hand_over();
  }
  return read_flag(letter[0] == 'w' ? "write-out" : "listen", next);
}

static void add_word(char *word) {
  if (line.count < WORDS_MAX) {
    line.words[line.count] = text_bytes(word);
  }
  line.texts[line.count++] = word;
  line.texts[line.count] = NULL;
}

/* Returns how many of the following arguments it has consumed. */
static int read_command(char **arguments) {
  for (const struct command_words *known = COMMANDS; known < COMMANDS + sizeof COMMANDS / sizeof *COMMANDS; known++) {
    if (strcmp(arguments[0], known->first) == 0 &&
        (known->second == NULL || (arguments[1] != NULL && strcmp(arguments[1], known->second) == 0))) {
      line.command = known->command;
      line.method = known->method;
      expected_count = known->count;
      return known->second != NULL;
    }
  }
  hand_over();
}

/* Whether a variable belongs to a flag, as ETCDCTL_COMMAND_TIMEOUT does to command-timeout. */
static bool names(const char *variable, const char *flag) {
  for (; *flag != 0; variable++, flag++) {
    if (*variable != (*flag == '-' ? '_' : toupper((unsigned char)*flag))) {
      return false;
    }
  }
  return *variable == '=';
}

static void read_variable(const char *variable) {
  for (const struct flag *flag = FLAGS; flag < FLAGS + FLAGS_COUNT && flag->commands == ANY; flag++) {
    if (names(variable, flag->name)) {
      const char *value = strchr(variable, '=') + 1;
      if (*value != 0) {
        set(flag, value);
      }
      return;
    }
  }
  hand_over();
}

extern char **environ;

void read_line(int count, char **arguments) {
  line.texts = allocate(((size_t)count + 1) * sizeof *line.texts);
  for (int i = 0; i < count; i++) {
    char *argument = arguments[i];
    if (line.count_before_dashes >= 0 || argument[0] != '-' || argument[1] == 0) {
      if (line.command == 0) {
        i += read_command(arguments + i);
      } else {
        add_word(argument);
      }
    } else if (argument[1] != '-') {
      i += read_letter(argument + 1, arguments[i + 1]);
    } else if (argument[2] != 0) {
      i += read_flag(argument + 2, arguments[i + 1]);
    } else if (line.command == 0) {
      hand_over();
    } else {
      line.count_before_dashes = line.count;
    }
  }
  if (expected_count != VARIES && line.count != expected_count) {
    hand_over();
  }
  for (char **variable = environ; *variable != NULL; variable++) {
    static const char prefix[] = "ETCDCTL_", api[] = "ETCDCTL_API=";
    if (strncmp(*variable, prefix, sizeof prefix - 1) == 0 && strncmp(*variable, api, sizeof api - 1) != 0) {
      read_variable(*variable + sizeof prefix - 1);
    }
  }
}
