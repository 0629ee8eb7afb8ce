// Replaces tests/support/test.h in a web page. It defines TEST(claim) { ... }
// without CppUnit, and book/hunt/runner.cc runs the tests.
#pragma once

namespace raft {

struct Test {
  virtual ~Test() = default;
  virtual void setUp() {}
  virtual void runTest() = 0;
  virtual void tearDown() {}
};

// The base class of each TEST.
using Fixture = Test;

// The constructor adds a test to the list in runner.cc.
struct Registration {
  Registration(const char* name, Test* (*make)());
};

template <class T>
Test* make_test() {
  return new T;
}

// Returns a text that ends with "[T = raft::hunt::the_claim]", from which
// hunt_program.js takes the test's name.
template <class T>
const char* name_of_test() {
  return __PRETTY_FUNCTION__;
}

}  // namespace raft

#define TEST(claim)                                                           \
  struct claim : Fixture {                                                    \
    void runTest() override;                                                  \
  };                                                                          \
  static raft::Registration claim##_registration(raft::name_of_test<claim>(), \
                                                 raft::make_test<claim>);     \
  void claim::runTest()
