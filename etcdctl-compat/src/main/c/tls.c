/* The TLS client, which uses OpenSSL. */
#include "quick.h"

#include <dlfcn.h>
#include <limits.h>
#include <string.h>

/* OpenSSL's functions and constants. It is loaded with dlopen, so a build needs no headers and plain TCP no library. */
typedef struct ssl_ctx_st SSL_CTX;
typedef struct ssl_st SSL;
static SSL_CTX *(*SSL_CTX_new)(const void *method);
static const void *(*TLS_client_method)(void);
static long (*SSL_CTX_ctrl)(SSL_CTX *context, int command, long number, void *value);
static void (*SSL_CTX_set_security_level)(SSL_CTX *context, int level);
static void (*SSL_CTX_set_default_passwd_cb)(SSL_CTX *context, int (*password)(char *, int, int, void *));
static int (*SSL_CTX_load_verify_locations)(SSL_CTX *context, const char *file, const char *directory);
static int (*SSL_CTX_use_certificate_chain_file)(SSL_CTX *context, const char *file);
static int (*SSL_CTX_use_PrivateKey_file)(SSL_CTX *context, const char *file, int type);
static void (*SSL_CTX_set_verify)(SSL_CTX *context, int mode, void *callback);
static int (*SSL_CTX_set_alpn_protos)(SSL_CTX *context, const unsigned char *protocols, unsigned length);
static SSL *(*SSL_new)(SSL_CTX *context);
static long (*SSL_ctrl)(SSL *ssl, int command, long number, void *value);
static void *(*SSL_get0_param)(SSL *ssl);
static int (*X509_VERIFY_PARAM_set1_host)(void *parameters, const char *name, size_t length);
static int (*X509_VERIFY_PARAM_set1_ip_asc)(void *parameters, const char *address);
static void (*X509_VERIFY_PARAM_set_hostflags)(void *parameters, unsigned flags);
static int (*SSL_set_fd)(SSL *ssl, int socket);
static int (*SSL_connect)(SSL *ssl);
static void (*SSL_get0_alpn_selected)(const SSL *ssl, const unsigned char **protocol, unsigned *length);
static int (*SSL_has_pending)(const SSL *ssl);
static int (*SSL_read)(SSL *ssl, void *to, int length);
static int (*SSL_write)(SSL *ssl, const void *from, int length);
static int (*SSL_shutdown)(SSL *ssl);
static void (*SSL_free)(SSL *ssl);

enum { SSL_FILETYPE_PEM = 1, SSL_VERIFY_NONE = 0, SSL_VERIFY_PEER = 1 };
enum { SSL_CTRL_SET_TLSEXT_HOSTNAME = 55, SSL_CTRL_SET_MIN_PROTO_VERSION = 123, TLS1_2_VERSION = 0x303 };
enum { X509_CHECK_FLAG_NO_PARTIAL_WILDCARDS = 0x4, X509_CHECK_FLAG_NEVER_CHECK_SUBJECT = 0x20 };
/* Requires 112 bits of security. Weaker keys are left to Java, which accepts some of them. */
enum { SECURITY_LEVEL = 2 };

static SSL *ssl;

#define FUNCTION(name) {#name, (void **)&name}

static bool load(void) {
  static const struct {
    const char *name;
    void **function;
  } functions[] = {
      FUNCTION(SSL_CTX_new), FUNCTION(TLS_client_method), FUNCTION(SSL_CTX_ctrl), FUNCTION(SSL_CTX_set_security_level),
      FUNCTION(SSL_CTX_set_default_passwd_cb), FUNCTION(SSL_CTX_load_verify_locations),
      FUNCTION(SSL_CTX_use_certificate_chain_file), FUNCTION(SSL_CTX_use_PrivateKey_file), FUNCTION(SSL_CTX_set_verify),
      FUNCTION(SSL_CTX_set_alpn_protos), FUNCTION(SSL_new), FUNCTION(SSL_ctrl), FUNCTION(SSL_get0_param),
      FUNCTION(X509_VERIFY_PARAM_set1_host), FUNCTION(X509_VERIFY_PARAM_set1_ip_asc),
      FUNCTION(X509_VERIFY_PARAM_set_hostflags), FUNCTION(SSL_set_fd), FUNCTION(SSL_connect),
      FUNCTION(SSL_get0_alpn_selected), FUNCTION(SSL_read), FUNCTION(SSL_write), FUNCTION(SSL_shutdown),
      FUNCTION(SSL_has_pending), FUNCTION(SSL_free),
  };
  void *library = dlopen("libssl.so.3", RTLD_NOW);
  for (size_t i = 0; i < sizeof functions / sizeof *functions; i++) {
    if (library == NULL || (*functions[i].function = dlsym(library, functions[i].name)) == NULL) {
      return false;
    }
  }
  return true;
}

/* Never prompts for a passphrase. Java reports an encrypted key. */
static int no_password(char *to, int length, int writing, void *data) {
  (void)to, (void)length, (void)writing, (void)data;
  return -1;
}

static SSL_CTX *context(void) {
  SSL_CTX *made = SSL_CTX_new(TLS_client_method());
  if (made == NULL) {
    return NULL;
  }
  SSL_CTX_set_security_level(made, SECURITY_LEVEL);
  SSL_CTX_set_default_passwd_cb(made, no_password);
  SSL_CTX_set_verify(made, line.unverified ? SSL_VERIFY_NONE : SSL_VERIFY_PEER, NULL);
  static const unsigned char http2[] = {2, 'h', '2'};
  bool fit = SSL_CTX_ctrl(made, SSL_CTRL_SET_MIN_PROTO_VERSION, TLS1_2_VERSION, NULL) == 1 &&
      SSL_CTX_set_alpn_protos(made, http2, sizeof http2) == 0 &&
      (line.cacert == NULL || SSL_CTX_load_verify_locations(made, line.cacert, NULL) == 1) &&
      (line.cert == NULL || (SSL_CTX_use_certificate_chain_file(made, line.cert) == 1 &&
          SSL_CTX_use_PrivateKey_file(made, line.key, SSL_FILETYPE_PEM) == 1));
  return fit ? made : NULL;
}

/* Requires this host or address among the subject alternative names of the server's certificate. */
static bool expect(const char *host) {
  void *parameters = SSL_get0_param(ssl);
  X509_VERIFY_PARAM_set_hostflags(parameters, X509_CHECK_FLAG_NO_PARTIAL_WILDCARDS | X509_CHECK_FLAG_NEVER_CHECK_SUBJECT);
  return X509_VERIFY_PARAM_set1_ip_asc(parameters, host) == 1 ||
      (X509_VERIFY_PARAM_set1_host(parameters, host, 0) == 1 &&
          SSL_ctrl(ssl, SSL_CTRL_SET_TLSEXT_HOSTNAME, 0, (void *)(uintptr_t)host) == 1);
}

/* Without --cacert, Java's trust store applies, so only Java can connect. */
bool tls_is_configured(void) {
  return (line.cert == NULL) == (line.key == NULL) && (line.cacert != NULL || line.unverified);
}

bool tls_open(int socket, const char *host) {
  static SSL_CTX *shared;
  if (shared == NULL && load()) {
    shared = context();
  }
  if (shared == NULL || (ssl = SSL_new(shared)) == NULL || !expect(host) || SSL_set_fd(ssl, socket) != 1 ||
      SSL_connect(ssl) != 1) {
    return false;
  }
  const unsigned char *protocol;
  unsigned length;
  SSL_get0_alpn_selected(ssl, &protocol, &length);
  return length == 2 && memcmp(protocol, "h2", 2) == 0;
}

static int piece(size_t length) {
  return length < INT_MAX ? (int)length : INT_MAX;
}

bool tls_has_pending(void) {
  return SSL_has_pending(ssl) == 1;
}

bool tls_read(void *to, size_t length) {
  for (char *at = to; length > 0;) {
    int got = SSL_read(ssl, at, piece(length));
    if (got <= 0) {
      return false;
    }
    at += got;
    length -= (size_t)got;
  }
  return true;
}

bool tls_write(const void *from, size_t length) {
  for (const char *at = from; length > 0;) {
    int sent = SSL_write(ssl, at, piece(length));
    if (sent <= 0) {
      return false;
    }
    at += sent;
    length -= (size_t)sent;
  }
  return true;
}

void tls_close(void) {
  if (ssl != NULL) {
    SSL_shutdown(ssl);
    SSL_free(ssl);
    ssl = NULL;
  }
}
