#include "build_info.h"

const char *shardlab_commit(void) { return SHARDLAB_COMMIT; }
