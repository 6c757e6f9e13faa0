#include <stddef.h>

/// A file that pages load, built into the program.
struct page_file {
    const char *name;
    const char *type;
    /// UTF-8, null-terminated.
    const unsigned char *bytes;
};

size_t page_file_count(void);

/// `index` must be less than the count.
const struct page_file *page_file(size_t index);
