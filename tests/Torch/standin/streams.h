// The streams of the stand-in. It computes all numbers at once, and imitates only CUDA's waits and its rules of order:
//   A launch returns at once, and the work of one stream runs in order. Different streams have no order, not even with the default one.
//   A blocking copy, or the reading of one number, waits for all earlier work of its stream. Only such a wait orders two streams.
//   Freed memory goes back to the stream that has allocated it, so no other stream may still have work on it.
#pragma once

#include <algorithm>
#include <chrono>
#include <map>
#include <mutex>
#include <thread>
#include <utility>
#include <vector>

namespace streams {

using Clock = std::chrono::steady_clock;
constexpr int most_devices = 16;
constexpr long default_stream = 0;
constexpr long pool_size = 32;

struct Queue {
  long launched = 0;  // the number of its last piece of work
  long awaited = 0;   // the number of the last piece that the host has seen end
  Clock::time_point ends;
  bool hangs = false;
};

// Never destroyed: tensors are freed while the process ends.
struct Shared {
  std::mutex gate;
  std::map<std::pair<int, long>, Queue> queues;
  bool has_freed_early = false;
};

inline Shared& shared() {
  static Shared* only = new Shared;
  return *only;
}

// This thread's stream on each device.
inline thread_local long current[most_devices];

// The caller holds the gate.
inline Queue& CurrentQueue(int device) { return shared().queues[{device, current[device]}]; }

// Queues work that takes some time, or that hangs.
inline void Occupy(int device, std::chrono::microseconds time, bool hangs) {
  std::lock_guard lock(shared().gate);
  Queue& queue = CurrentQueue(device);
  queue.ends = std::max(queue.ends, Clock::now()) + time;
  queue.hangs = hangs;
}

// Waits for the work that this thread's stream has now. Work that hangs lasts while still_hangs() is true.
// On a crowded device, work that hangs on the default stream leaves no room for that of other streams.
template <class Condition>
void Await(int device, bool is_crowded, Condition still_hangs) {
  std::unique_lock lock(shared().gate);
  Queue& queue = CurrentQueue(device);
  Queue before = queue;
  bool hangs = before.hangs || (is_crowded && shared().queues[{device, default_stream}].hangs);
  lock.unlock();
  std::this_thread::sleep_until(before.ends);
  while (hangs && still_hangs()) std::this_thread::sleep_for(std::chrono::milliseconds(10));
  lock.lock();
  queue.awaited = std::max(queue.awaited, before.launched);
}

// The work on one allocation that may still be running.
class Uses {
 public:
  explicit Uses(int device) : device(device), owner(current[device]) {}

  ~Uses() {
    std::lock_guard lock(shared().gate);
    for (const Use& use : uses) shared().has_freed_early |= !use.HasEnded() && use.stream != owner;
  }

  // Queues work on the bytes from first to before end. Returns the rule that this or an earlier call has broken, or null.
  const char* Add(long first, long end, bool writes) {
    std::lock_guard lock(shared().gate);
    if (std::exchange(shared().has_freed_early, false)) return "a buffer was freed while another stream had work on it";
    Queue& queue = CurrentQueue(device);
    Use next{&queue, current[device], ++queue.launched, first, end, writes};
    std::erase_if(uses, [&](const Use& use) { return use.HasEnded() || next.Outlasts(use); });
    if (std::any_of(uses.begin(), uses.end(), [&](const Use& use) { return next.RacesWith(use); }))
      return "a buffer is used on two streams without an order between them";
    uses.push_back(next);
    return nullptr;
  }

 private:
  struct Use {
    const Queue* queue;
    long stream, number, first, end;
    bool writes;

    bool HasEnded() const { return number <= queue->awaited; }
    bool Outlasts(const Use& old) const { return stream == old.stream && first <= old.first && end >= old.end && writes >= old.writes; }
    bool RacesWith(const Use& old) const { return stream != old.stream && first < old.end && old.first < end && (writes || old.writes); }
  };

  int device;
  long owner;
  std::vector<Use> uses;
};

}  // namespace streams
