#pragma once

/// The commit that the program was built from, or an empty string if the build did not name one.
const char *shardlab_commit(void);
