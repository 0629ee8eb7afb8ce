// TEST(claim) { ... } for a web page, without CppUnit: runner.cc runs it.
#pragma once

namespace raft {

struct Test {
  virtual ~Test() = default;
  virtual void setUp() {}
  virtual void runTest() = 0;
  virtual void tearDown() {}
};

using Fixture = Test;

// Adds a test to those of runner.cc.
struct Registration {
  Registration(const char* name, Test* (*make)());
};

template <class T>
Test* make_test() {
  return new T;
}

// It ends with "[T = raft::hunt::the_claim]".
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
