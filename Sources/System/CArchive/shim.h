#ifndef SHARDLAB_CARCHIVE_H
#define SHARDLAB_CARCHIVE_H

#if !__has_include(<archive.h>)
#error "libarchive's headers are missing. On Debian, install libarchive-dev."
#endif
#include <archive.h>
#include <archive_entry.h>
#include <dlfcn.h>
#include <stdbool.h>

/* libarchive is loaded on first use. Linking it would slow down every start of the program. */
#define SHARDLAB_CARCHIVE_FUNCTIONS(F) \
    F(archive_read_new) F(archive_read_support_format_zip) F(archive_read_support_format_tar) \
    F(archive_read_support_format_7zip) F(archive_read_support_format_raw) F(archive_read_support_filter_gzip) \
    F(archive_read_support_filter_bzip2) F(archive_read_support_filter_xz) F(archive_read_open_filename) \
    F(archive_read_open_memory) F(archive_read_next_header) F(archive_read_data) F(archive_filter_bytes) \
    F(archive_error_string) F(archive_read_free) F(archive_entry_pathname) F(archive_entry_size) \
    F(archive_entry_filetype) F(archive_write_new) F(archive_write_set_format_zip) \
    F(archive_write_set_bytes_per_block) F(archive_write_open) F(archive_write_header) F(archive_write_data) \
    F(archive_write_close) F(archive_write_free) F(archive_entry_new) F(archive_entry_copy_pathname) \
    F(archive_entry_set_mode) F(archive_entry_set_size) F(archive_entry_set_mtime) F(archive_entry_free)

typedef struct {
#define F(name) __typeof__(name) *name;
    SHARDLAB_CARCHIVE_FUNCTIONS(F)
#undef F
} shardlab_archive_library;

/* Returns false if libarchive is not installed, or is too old. */
static inline bool shardlab_archive_load(shardlab_archive_library *library) {
    void *handle = dlopen("libarchive.so.13", RTLD_NOW | RTLD_LOCAL);
    if (!handle) return false;
#define F(name) if (!(*(void **)&library->name = dlsym(handle, #name))) return false;
    SHARDLAB_CARCHIVE_FUNCTIONS(F)
#undef F
    return true;
}

#endif
