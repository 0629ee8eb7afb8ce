#include "common/threads/event_loop.h"

#include <atomic>
#include <future>
#include <thread>
#include <vector>

#include "tests/support/test.h"

namespace raft::event_loop_test {

using Events = std::vector<int>;

// A loop that keeps what it gets, and can be waited for.
class Recorder {
 public:
  explicit Recorder(RunOn run_on = RunOn::kOwnThread)
      : loop(
            [this](Events events) {
              thread = std::this_thread::get_id();
              all.insert(all.end(), events.begin(), events.end());
              return TimePoint::max();
            },
            run_on) {}

  Events all;
  std::thread::id thread;
  EventLoop<int> loop;  // last: its thread uses the rest
};

TEST(events_wait_for_the_start) {
  Recorder recorder;
  recorder.loop.post(1);
  CPPUNIT_ASSERT(recorder.all.empty());
  recorder.loop.start();
  recorder.loop.stop();
  CPPUNIT_ASSERT(recorder.all == Events{1});
}

TEST(events_that_are_posted_together_are_handled_together) {
  std::vector<Events> batches;
  EventLoop<int> loop(
      [&](const Events& events) {
        if (!events.empty()) batches.push_back(events);
        return TimePoint::max();
      },
      RunOn::kAnyThread);
  loop.start();

  {
    const DeferredTasks deferred;
    loop.post(1);
    loop.post(2);
  }
  loop.stop();

  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, batches.size());
  CPPUNIT_ASSERT((batches.front() == Events{1, 2}));
}

// `count` needs no lock: that is what the loop is for.
TEST(one_thread_at_a_time_runs_the_handler) {
  for (const RunOn run_on : {RunOn::kAnyThread, RunOn::kOwnThread}) {
    std::atomic<bool> is_running = false;
    std::size_t count = 0;
    EventLoop<int> loop(
        [&](Events events) {
          CPPUNIT_ASSERT(!is_running.exchange(true));
          count += events.size();
          is_running = false;
          return TimePoint::max();
        },
        run_on);
    loop.start();
    std::vector<std::thread> threads;
    for (int i = 0; i < 4; ++i) {
      threads.emplace_back([&] {
        for (int event = 0; event < 2000; ++event) loop.post(event);
      });
    }
    for (std::thread& thread : threads) thread.join();
    loop.stop();
    CPPUNIT_ASSERT_EQUAL(std::size_t{8000}, count);
  }
}

TEST(thread_that_posts_to_an_idle_loop_runs_the_handler) {
  std::promise<void> has_started;
  std::atomic<std::thread::id> thread;
  EventLoop<int> loop(
      [&](const Events& events) {
        if (events.empty()) has_started.set_value();
        thread = std::this_thread::get_id();
        return TimePoint::max();
      },
      RunOn::kAnyThread);
  loop.start();
  has_started.get_future().wait();
  // The loop's own thread may still be on its way out of the handler.
  while (thread.load() != std::this_thread::get_id()) loop.post(1);
  loop.stop();
}

TEST(loop_with_its_own_thread_runs_the_handler_there) {
  Recorder recorder;
  recorder.loop.start();
  for (int event = 0; event < 100; ++event) {
    recorder.loop.post(event);
    std::this_thread::yield();
  }
  recorder.loop.stop();
  CPPUNIT_ASSERT_EQUAL(std::size_t{100}, recorder.all.size());
  CPPUNIT_ASSERT(recorder.thread != std::this_thread::get_id());
}

TEST(handler_runs_again_at_the_time_that_it_has_named) {
  std::promise<void> done;
  std::vector<TimePoint> named = {TimePoint::min()};
  EventLoop<int> loop([&](const Events&) {
    if (named.size() > 3) return TimePoint::max();
    CPPUNIT_ASSERT(Clock::now() >= named.back());
    named.push_back(deadline_in_ms(5));
    if (named.size() > 3) done.set_value();
    return named.back();
  });
  loop.start();
  done.get_future().wait();
  loop.stop();
  CPPUNIT_ASSERT_EQUAL(std::size_t{4}, named.size());
}

TEST(handler_may_post) {
  Events all;
  std::promise<void> done;
  EventLoop<int>* self = nullptr;
  EventLoop<int> loop([&](const Events& events) {
    for (int event : events) {
      all.push_back(event);
      if (event < 10) self->post(event + 1);
      if (event == 10) done.set_value();
    }
    return TimePoint::max();
  });
  self = &loop;
  loop.start();
  loop.post(1);
  done.get_future().wait();
  loop.stop();
  CPPUNIT_ASSERT(all == (Events{1, 2, 3, 4, 5, 6, 7, 8, 9, 10}));
}

// As many writes share one sync of the disk.
TEST(events_that_come_meanwhile_share_the_next_iteration) {
  std::promise<void> is_in_handler;
  std::promise<void> may_go_on;
  std::vector<std::size_t> sizes;
  EventLoop<int> loop([&](const Events& events) {
    if (!events.empty()) sizes.push_back(events.size());
    if (sizes.size() == 1 && !events.empty()) {
      is_in_handler.set_value();
      may_go_on.get_future().wait();
    }
    return TimePoint::max();
  });
  loop.start();
  loop.post(1);
  is_in_handler.get_future().wait();
  for (int event = 0; event < 5; ++event) loop.post(event);
  may_go_on.set_value();
  loop.stop();
  CPPUNIT_ASSERT(sizes == (std::vector<std::size_t>{1, 5}));
}

TEST(stop_handles_all_events_before) {
  for (int i = 0; i < 100; ++i) {
    Recorder recorder(i % 2 == 0 ? RunOn::kAnyThread : RunOn::kOwnThread);
    recorder.loop.start();
    recorder.loop.post(1);
    recorder.loop.post(2);
    recorder.loop.stop();
    CPPUNIT_ASSERT(recorder.all == (Events{1, 2}));
  }
}

TEST(stop_ends_a_handler_that_always_has_more_to_do) {
  for (const RunOn run_on : {RunOn::kAnyThread, RunOn::kOwnThread}) {
    EventLoop<int> loop([](const Events&) { return Clock::now(); }, run_on);
    loop.start();
    loop.post(1);
    loop.stop();
  }
}

TEST(events_after_the_stop_are_dropped) {
  Recorder recorder;
  recorder.loop.start();
  recorder.loop.stop();
  recorder.loop.post(1);
  recorder.loop.stop();
  CPPUNIT_ASSERT(recorder.all.empty());
}

}  // namespace raft::event_loop_test
