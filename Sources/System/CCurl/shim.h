#ifndef SHARDLAB_CCURL_H
#define SHARDLAB_CCURL_H

#if !__has_include(<curl/curl.h>)
#error "libcurl's headers are missing. On Debian, install libcurl4-openssl-dev."
#endif
#include <curl/curl.h>
#include <dlfcn.h>
#include <stdbool.h>

/* libcurl is loaded on first use. Linking it would slow down every start of the program. */
#define SHARDLAB_CCURL_FUNCTIONS(F) \
    F(curl_global_init) F(curl_easy_init) F(curl_easy_perform) F(curl_easy_cleanup) F(curl_easy_strerror) \
    F(curl_slist_append) F(curl_slist_free_all)

typedef struct {
#define F(name) __typeof__(name) *name;
    SHARDLAB_CCURL_FUNCTIONS(F)
#undef F
    void *set_option, *get_info;
} shardlab_curl_library;

/* Returns false if libcurl is not installed, or is too old. */
static inline bool shardlab_curl_load(shardlab_curl_library *library) {
    void *handle = dlopen("libcurl.so.4", RTLD_NOW | RTLD_LOCAL);
    if (!handle) return false;
#define F(name) if (!(*(void **)&library->name = dlsym(handle, #name))) return false;
    SHARDLAB_CCURL_FUNCTIONS(F)
#undef F
    library->set_option = dlsym(handle, "curl_easy_setopt");
    library->get_info = dlsym(handle, "curl_easy_getinfo");
    return library->set_option && library->get_info;
}

/* Swift cannot call variadic functions. */
static inline CURLcode shardlab_curl_set_number(shardlab_curl_library library, CURL *curl, CURLoption option, long value) {
    return ((__typeof__(curl_easy_setopt) *)library.set_option)(curl, option, value);
}

static inline CURLcode shardlab_curl_set_pointer(
    shardlab_curl_library library, CURL *curl, CURLoption option, const void *value) {
    return ((__typeof__(curl_easy_setopt) *)library.set_option)(curl, option, value);
}

static inline CURLcode shardlab_curl_set_callback(
    shardlab_curl_library library, CURL *curl, CURLoption option, curl_write_callback value) {
    return ((__typeof__(curl_easy_setopt) *)library.set_option)(curl, option, value);
}

static inline long shardlab_curl_status(shardlab_curl_library library, CURL *curl) {
    long status = 0;
    ((__typeof__(curl_easy_getinfo) *)library.get_info)(curl, CURLINFO_RESPONSE_CODE, &status);
    return status;
}

#endif
