#ifndef SHARDLAB_CARCHIVE_H
#define SHARDLAB_CARCHIVE_H

#if !__has_include(<archive.h>)
#error "libarchive's headers are missing. On Debian, install libarchive-dev."
#endif
#include <archive.h>
#include <archive_entry.h>
#include <dlfcn.h>
#include <stdbool.h>

/* libarchive is loaded when the first archive is read. If it were linked, every start of the program would load it and
   the libraries that it needs, which takes longer than the rest of the start. */
typedef struct {
    struct archive *(*read_new)(void);
    int (*support_zip)(struct archive *);
    int (*support_tar)(struct archive *);
    int (*support_7zip)(struct archive *);
    int (*support_raw)(struct archive *);
    int (*support_gzip)(struct archive *);
    int (*support_bzip2)(struct archive *);
    int (*support_xz)(struct archive *);
    int (*open_filename)(struct archive *, const char *, size_t);
    int (*open_memory)(struct archive *, const void *, size_t);
    int (*next_header)(struct archive *, struct archive_entry **);
    la_ssize_t (*read_data)(struct archive *, void *, size_t);
    la_int64_t (*filter_bytes)(struct archive *, int);
    const char *(*error_string)(struct archive *);
    int (*read_free)(struct archive *);
    const char *(*pathname)(struct archive_entry *);
    la_int64_t (*size)(struct archive_entry *);
    __LA_MODE_T (*filetype)(struct archive_entry *);
} shardlab_archive_library;

/* Returns false where libarchive is not installed. */
static inline bool shardlab_archive_load(shardlab_archive_library *library) {
    void *handle = dlopen("libarchive.so.13", RTLD_NOW | RTLD_LOCAL);
    if (!handle) return false;
    const struct {
        void *function;
        const char *name;
    } names[] = {
        {&library->read_new, "archive_read_new"},
        {&library->support_zip, "archive_read_support_format_zip"},
        {&library->support_tar, "archive_read_support_format_tar"},
        {&library->support_7zip, "archive_read_support_format_7zip"},
        {&library->support_raw, "archive_read_support_format_raw"},
        {&library->support_gzip, "archive_read_support_filter_gzip"},
        {&library->support_bzip2, "archive_read_support_filter_bzip2"},
        {&library->support_xz, "archive_read_support_filter_xz"},
        {&library->open_filename, "archive_read_open_filename"},
        {&library->open_memory, "archive_read_open_memory"},
        {&library->next_header, "archive_read_next_header"},
        {&library->read_data, "archive_read_data"},
        {&library->filter_bytes, "archive_filter_bytes"},
        {&library->error_string, "archive_error_string"},
        {&library->read_free, "archive_read_free"},
        {&library->pathname, "archive_entry_pathname"},
        {&library->size, "archive_entry_size"},
        {&library->filetype, "archive_entry_filetype"},
    };
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        void *found = dlsym(handle, names[i].name);
        if (!found) return false;
        *(void **)names[i].function = found;
    }
    return true;
}

#endif
