#include <stddef.h>

/// A lab, enhancement or course that is part of the program.
struct carried_file {
    /// `labs/topic/name.md`, or `released/VERSION/topic/name.md` for the edition of an earlier release.
    const char *path;
    const unsigned char *bytes;
    size_t length;
};

size_t carried_file_count(void);

/// `index` must be less than the count.
const struct carried_file *carried_file(size_t index);
