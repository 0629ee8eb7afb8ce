# Put raft.h, raft.cc, raft_disk.h and raft_disk.cc beside this file: see docs/library.md.
cmake_minimum_required(VERSION 4.4)
project(queue CXX)
set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)

add_executable(queue queue.cc raft.cc raft_disk.cc)
