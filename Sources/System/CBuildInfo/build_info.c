#include "build_info.h"

#pragma clang diagnostic ignored "-Wc23-extensions"

// .ci/build writes the file, for the full and the quick build.
static const char commit[] = {
#ifdef HAS_COMMIT_FILE
#embed "../../../.build/commit" suffix(,)
#endif
    0};

const char *shardlab_commit(void) { return commit; }
