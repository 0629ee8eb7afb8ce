# The library of docs/library.md, as the target raft::raft, for FetchContent and
# add_subdirectory. The course itself is built by Bazel: see README.md.
cmake_minimum_required(VERSION 4.4)
project(raft CXX)

find_package(Python3 3.9 REQUIRED COMPONENTS Interpreter)
set(files "${PROJECT_BINARY_DIR}/library")
execute_process(
  COMMAND "${Python3_EXECUTABLE}" -B "${PROJECT_SOURCE_DIR}/library/amalgamate.py" "${files}"
  RESULT_VARIABLE status)
if(NOT status EQUAL 0)
  message(FATAL_ERROR "library/amalgamate.py has failed: ${status}")
endif()

# After an update of the checkout, the next build makes the files again.
file(GLOB sources
  library/* stage8_membership/raft/* stage8_membership/disk/*
  stage8_membership/guard/*
  common/*.h common/*.cc common/files/* common/journal/*)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${sources})

add_library(raft "${files}/raft.cc")
add_library(raft::raft ALIAS raft)
target_include_directories(raft PUBLIC "${files}")
target_compile_features(raft PUBLIC cxx_std_20)
# A program may link it into a shared library, such as a plug-in.
set_target_properties(raft PROPERTIES POSITION_INDEPENDENT_CODE ON)
if(CMAKE_SYSTEM_NAME STREQUAL "Linux")
  find_package(Threads REQUIRED)
  target_sources(raft PRIVATE "${files}/raft_disk.cc")
  target_link_libraries(raft PUBLIC Threads::Threads)
endif()
