#pragma once

#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

/// Seconds that the hold model takes on a binary heap of the C++ library: each of `events` events that comes due is
/// replaced by a later one, so that `pending` of them wait all the time.
double peer_heap_hold_seconds(uint32_t pending, uint32_t events);

#ifdef __cplusplus
}
#endif
