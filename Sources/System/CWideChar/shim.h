/* Swift's Glibc module lacks this header, which declares wcwidth only with _XOPEN_SOURCE. */
#include <wchar.h>

int wcwidth(wchar_t character);
