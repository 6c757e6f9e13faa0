#include "peer_heap.h"

#include <chrono>
#include <queue>
#include <vector>

namespace {

/// A time, a sequence number for equal times, and as much as a cluster's event holds.
struct Event {
    int64_t time;
    uint64_t sequence;
    uint64_t payload[3];

    bool operator>(const Event &other) const {
        return time != other.time ? time > other.time : sequence > other.sequence;
    }
};

/// SplitMix64, reduced to a bound without a division.
struct Generator {
    uint64_t state;

    uint64_t below(uint64_t bound) {
        uint64_t mixed = (state += 0x9e3779b97f4a7c15);
        mixed = (mixed ^ (mixed >> 30)) * 0xbf58476d1ce4e5b9;
        mixed = (mixed ^ (mixed >> 27)) * 0x94d049bb133111eb;
        return static_cast<uint64_t>((static_cast<unsigned __int128>(mixed ^ (mixed >> 31)) * bound) >> 64);
    }
};

}  // namespace

double peer_heap_hold_seconds(uint32_t pending, uint32_t events) {
    Generator generator{1};
    std::priority_queue<Event, std::vector<Event>, std::greater<Event>> heap;
    uint64_t sequence = 0;
    for (uint32_t number = 0; number < pending; ++number) {
        heap.push({static_cast<int64_t>(generator.below(2000000)), sequence++, {number, 0, 0}});
    }
    const auto start = std::chrono::steady_clock::now();
    for (uint32_t count = 0; count < events; ++count) {
        Event event = heap.top();
        heap.pop();
        event.time += static_cast<int64_t>(generator.below(2000000));
        event.sequence = sequence++;
        ++event.payload[1];
        heap.push(event);
    }
    return std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count();
}
