// SwiftPM recompiles a Swift module when the object code of a direct dependency changes. Imported through this module,
// a changed lab, page of the manual or commit only relinks the program.
#include "build_info.h"
#include "bundled_files.h"
