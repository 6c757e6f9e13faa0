#ifndef SHARDLAB_CPOSTGRES_H
#define SHARDLAB_CPOSTGRES_H

#if __has_include(<postgresql/libpq-fe.h>)
#include <postgresql/libpq-fe.h>
#elif __has_include(<libpq-fe.h>)
#include <libpq-fe.h>
#else
#error "libpq's headers are missing. On Debian, install libpq-dev."
#endif
#include <dlfcn.h>
#include <stdbool.h>

/* libpq is loaded on first use. Linking it would slow down every start of the program. */
#define SHARDLAB_CPOSTGRES_FUNCTIONS(F) \
    F(PQconnectdbParams) F(PQpingParams) F(PQconninfoParse) F(PQconninfoFree) F(PQstatus) F(PQerrorMessage) \
    F(PQfinish) F(PQsetNoticeProcessor) F(PQparameterStatus) F(PQsetnonblocking) F(PQsocket) F(PQenterPipelineMode) \
    F(PQsendPrepare) F(PQsendQueryPrepared) F(PQsendQueryParams) F(PQpipelineSync) F(PQflush) F(PQconsumeInput) \
    F(PQisBusy) F(PQgetResult) F(PQresultStatus) F(PQresultErrorField) F(PQclear) F(PQntuples) F(PQnfields) \
    F(PQfname) F(PQftype) F(PQgetisnull) F(PQgetvalue) F(PQgetlength) F(PQcmdTuples) F(PQbackendPID) \
    F(PQhost) F(PQhostaddr) F(PQport) F(PQconnectionNeedsPassword)

typedef struct {
#define F(name) __typeof__(name) *name;
    SHARDLAB_CPOSTGRES_FUNCTIONS(F)
#undef F
} shardlab_postgres_library;

/* Returns false if libpq is not installed, or is too old. */
static inline bool shardlab_postgres_load(shardlab_postgres_library *library) {
    void *handle = dlopen("libpq.so.5", RTLD_NOW | RTLD_LOCAL);
    if (!handle) return false;
#define F(name) if (!(*(void **)&library->name = dlsym(handle, #name))) return false;
    SHARDLAB_CPOSTGRES_FUNCTIONS(F)
#undef F
    return true;
}

#endif
