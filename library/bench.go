// The same as bench.cc, with etcd's core: bench AT_ONCE
package main

import (
	"fmt"
	"io/ioutil"
	"log"
	"os"
	"strconv"
	"syscall"

	"go.etcd.io/etcd/raft"
	pb "go.etcd.io/etcd/raft/raftpb"
)

const total = 200000 // of 100 bytes

type server struct {
	node    *raft.RawNode
	storage *raft.MemoryStorage
}

var servers = map[uint64]*server{}
var network []pb.Message

func process(s *server) {
	for s.node.HasReady() {
		ready := s.node.Ready()
		if !raft.IsEmptyHardState(ready.HardState) {
			s.storage.SetHardState(ready.HardState)
		}
		s.storage.Append(ready.Entries)
		network = append(network, ready.Messages...)
		for _, entry := range ready.CommittedEntries {
			if entry.Type == pb.EntryConfChange {
				var change pb.ConfChange
				change.Unmarshal(entry.Data)
				s.node.ApplyConfChange(change)
			}
		}
		s.node.Advance(ready)
	}
}

func cpuMicroseconds() int64 {
	var usage syscall.Rusage
	syscall.Getrusage(0, &usage)
	return usage.Utime.Nano()/1000 + usage.Stime.Nano()/1000
}

func main() {
	atOnce, _ := strconv.Atoi(os.Args[1])
	raft.SetLogger(&raft.DefaultLogger{Logger: log.New(ioutil.Discard, "", 0)})
	for id := uint64(1); id <= 3; id++ {
		storage := raft.NewMemoryStorage()
		node, _ := raft.NewRawNode(&raft.Config{ID: id, ElectionTick: 10, HeartbeatTick: 1,
			Storage: storage, MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 512,
			PreVote: true, CheckQuorum: true})
		node.Bootstrap([]raft.Peer{{ID: 1}, {ID: 2}, {ID: 3}})
		servers[id] = &server{node, storage}
	}
	began := int64(0)
	for turn, entries := 0, 0; entries < total; turn++ {
		for _, s := range servers {
			if turn%64 == 0 || began == 0 {
				s.node.Tick()
			}
			if s.node.BasicStatus().RaftState == raft.StateLeader {
				if began == 0 {
					began = cpuMicroseconds()
				}
				for i := 0; i < atOnce; i++ {
					s.node.Propose(make([]byte, 100))
				}
				entries += atOnce
			}
			process(s)
		}
		for ; len(network) > 0; network = network[1:] {
			receiver := servers[network[0].To]
			receiver.node.Step(network[0])
			process(receiver)
		}
	}
	fmt.Println(total * 1000000 / (cpuMicroseconds() - began))
}
