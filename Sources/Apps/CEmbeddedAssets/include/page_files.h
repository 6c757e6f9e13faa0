#include <stddef.h>

/// A file that pages load, built into the program.
struct page_file {
    /// Relative to this module's folder.
    const char *path;
    const unsigned char *bytes;
    size_t length;
};

size_t page_file_count(void);

/// `index` must be less than the count.
const struct page_file *page_file(size_t index);
