#ifndef SHARDLAB_CMONGOC_H
#define SHARDLAB_CMONGOC_H

#include <dlfcn.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* libmongoc is loaded on first use. Its headers need the include paths of pkg-config, which would also link it, so its
   interface is declared here. Tests/EndToEnd/wire compiles this file after those headers to compare the two. */
#ifndef MONGOC_H
typedef struct _bson_t bson_t;
typedef struct _mongoc_uri_t mongoc_uri_t;
typedef struct _mongoc_client_t mongoc_client_t;
typedef struct _mongoc_client_session_t mongoc_client_session_t;
typedef struct _mongoc_session_opt_t mongoc_session_opt_t;
typedef struct _mongoc_read_prefs_t mongoc_read_prefs_t;
typedef struct _mongoc_server_description_t mongoc_server_description_t;
typedef unsigned mongoc_read_mode_t;
typedef void (*mongoc_log_func_t)(unsigned level, const char *domain, const char *message, void *context);
typedef struct __attribute__((aligned(8))) {
    uint32_t domain;
    uint32_t code;
    char message[504];
} bson_error_t;
enum { MONGOC_ERROR_CLIENT = 1, MONGOC_ERROR_STREAM = 2, MONGOC_ERROR_PROTOCOL = 3, MONGOC_ERROR_SERVER_SELECTION = 15 };
enum { MONGOC_ERROR_CLIENT_AUTHENTICATE = 11 };
#else
_Static_assert(sizeof(bson_t) == 128 && sizeof(bson_error_t) == 512, "sizes");
_Static_assert(MONGOC_ERROR_CLIENT == 1 && MONGOC_ERROR_STREAM == 2 && MONGOC_ERROR_PROTOCOL == 3, "domains");
_Static_assert(MONGOC_ERROR_SERVER_SELECTION == 15 && MONGOC_ERROR_CLIENT_AUTHENTICATE == 11, "errors");
#endif

/* Size and alignment of the bson_t that a caller provides for a reply. */
#define SHARDLAB_BSON_BYTES 128

#define SHARDLAB_CMONGOC_FUNCTIONS(F) \
    F(bson_t *, bson_new_from_data, const uint8_t *, size_t) \
    F(const uint8_t *, bson_get_data, const bson_t *) \
    F(void, bson_destroy, bson_t *) \
    F(void, mongoc_init, void) \
    F(void, mongoc_log_set_handler, mongoc_log_func_t, void *) \
    F(mongoc_uri_t *, mongoc_uri_new_with_error, const char *, bson_error_t *) \
    F(void, mongoc_uri_destroy, mongoc_uri_t *) \
    F(mongoc_client_t *, mongoc_client_new_from_uri_with_error, const mongoc_uri_t *, bson_error_t *) \
    F(bool, mongoc_client_set_error_api, mongoc_client_t *, int32_t) \
    F(void, mongoc_client_destroy, mongoc_client_t *) \
    F(mongoc_server_description_t *, mongoc_client_select_server, mongoc_client_t *, bool, \
      const mongoc_read_prefs_t *, bson_error_t *) \
    F(mongoc_server_description_t *, mongoc_client_get_server_description, mongoc_client_t *, uint32_t) \
    F(mongoc_server_description_t *, mongoc_client_get_handshake_description, mongoc_client_t *, uint32_t, bson_t *, \
      bson_error_t *) \
    F(uint32_t, mongoc_server_description_id, const mongoc_server_description_t *) \
    F(const char *, mongoc_server_description_type, const mongoc_server_description_t *) \
    F(void, mongoc_server_description_destroy, mongoc_server_description_t *) \
    F(bool, mongoc_client_command_with_opts, mongoc_client_t *, const char *, const bson_t *, \
      const mongoc_read_prefs_t *, const bson_t *, bson_t *, bson_error_t *) \
    F(mongoc_session_opt_t *, mongoc_session_opts_new, void) \
    F(void, mongoc_session_opts_set_causal_consistency, mongoc_session_opt_t *, bool) \
    F(void, mongoc_session_opts_destroy, mongoc_session_opt_t *) \
    F(mongoc_client_session_t *, mongoc_client_start_session, mongoc_client_t *, const mongoc_session_opt_t *, \
      bson_error_t *) \
    F(const bson_t *, mongoc_client_session_get_lsid, const mongoc_client_session_t *) \
    F(bool, mongoc_client_session_append, const mongoc_client_session_t *, bson_t *, bson_error_t *) \
    F(void, mongoc_client_session_destroy, mongoc_client_session_t *) \
    F(mongoc_read_prefs_t *, mongoc_read_prefs_new, mongoc_read_mode_t) \
    F(void, mongoc_read_prefs_set_tags, mongoc_read_prefs_t *, const bson_t *) \
    F(void, mongoc_read_prefs_set_max_staleness_seconds, mongoc_read_prefs_t *, int64_t) \
    F(bool, mongoc_read_prefs_is_valid, const mongoc_read_prefs_t *) \
    F(void, mongoc_read_prefs_destroy, mongoc_read_prefs_t *)

#ifdef MONGOC_H
#define F(result, name, ...) result name(__VA_ARGS__);
SHARDLAB_CMONGOC_FUNCTIONS(F)
#undef F
#endif

typedef struct {
#define F(result, name, ...) result (*name)(__VA_ARGS__);
    SHARDLAB_CMONGOC_FUNCTIONS(F)
#undef F
} shardlab_mongoc_library;

/* Returns false if libmongoc is not installed, or is too old. Versions 1 and 2 agree on all of the above. */
static inline bool shardlab_mongoc_load(shardlab_mongoc_library *library) {
    void *handle = dlopen("libmongoc-1.0.so.0", RTLD_NOW | RTLD_LOCAL);
    if (!handle) handle = dlopen("libmongoc2.so.2", RTLD_NOW | RTLD_LOCAL);
    if (!handle) return false;
#define F(result, name, ...) if (!(*(void **)&library->name = dlsym(handle, #name))) return false;
    SHARDLAB_CMONGOC_FUNCTIONS(F)
#undef F
    return true;
}

static inline const char *shardlab_mongoc_message(const bson_error_t *error) { return error->message; }

#endif
