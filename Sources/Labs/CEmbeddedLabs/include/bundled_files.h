#include <stddef.h>

/// A lab, enhancement or course that is part of the program.
struct bundled_file {
    /// `labs/topic/name.md`, or `released/VERSION.tar.gz` for the labs of an earlier release.
    const char *path;
    const unsigned char *bytes;
    size_t length;
};

size_t bundled_file_count(void);

/// `index` must be less than the count.
const struct bundled_file *bundled_file(size_t index);
