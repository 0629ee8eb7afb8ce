// Measures the throughput of etcd's Raft library as bench.cc does ours: bench BATCH_SIZE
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

const total = 200000 // entries to commit, each of 100 bytes

type server struct {
	id                uint64
	node              *raft.RawNode
	storage           *raft.MemoryStorage
	commandsCommitted int
}

var servers []*server // servers[0] has the id 1
var network []pb.Message

func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

// The timeouts and the size of a message are the defaults of RaftOptions.
func newServer(id uint64) *server {
	storage := raft.NewMemoryStorage()
	node, err := raft.NewRawNode(&raft.Config{ID: id, ElectionTick: 15, HeartbeatTick: 5,
		Storage: storage, MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 512,
		PreVote: true, CheckQuorum: true})
	must(err)
	must(node.Bootstrap([]raft.Peer{{ID: 1}, {ID: 2}, {ID: 3}}))
	return &server{id: id, node: node, storage: storage}
}

// One MsgProp carries the whole batch, so each follower gets the batch in one message.
// Propose() would send a message for each command.
func (s *server) propose(commands int) {
	batch := make([]pb.Entry, commands)
	for i := range batch {
		batch[i].Data = make([]byte, 100)
	}
	must(s.node.Step(pb.Message{Type: pb.MsgProp, From: s.id, Entries: batch}))
}

// Handles the node's output until there is none.
func (s *server) process() {
	for s.node.HasReady() {
		ready := s.node.Ready()
		if !raft.IsEmptyHardState(ready.HardState) {
			must(s.storage.SetHardState(ready.HardState))
		}
		must(s.storage.Append(ready.Entries))
		network = append(network, ready.Messages...)
		for _, entry := range ready.CommittedEntries {
			if entry.Type == pb.EntryConfChange {
				var change pb.ConfChange
				must(change.Unmarshal(entry.Data))
				s.node.ApplyConfChange(change)
			} else if len(entry.Data) > 0 {
				s.commandsCommitted++
			}
		}
		s.node.Advance(ready)
	}
}

func allHaveCommitted() bool {
	for _, s := range servers {
		if s.commandsCommitted < total {
			return false
		}
	}
	return true
}

func cpuMicroseconds() int64 {
	var usage syscall.Rusage
	must(syscall.Getrusage(syscall.RUSAGE_SELF, &usage))
	return usage.Utime.Nano()/1000 + usage.Stime.Nano()/1000
}

func main() {
	batchSize, err := strconv.Atoi(os.Args[1])
	must(err)
	raft.SetLogger(&raft.DefaultLogger{Logger: log.New(ioutil.Discard, "", 0)})
	servers = []*server{newServer(1), newServer(2), newServer(3)}
	startTime := int64(0)
	for turn := 0; !allHaveCommitted(); turn++ {
		for _, s := range servers {
			if turn%64 == 0 || startTime == 0 {
				s.node.Tick()
			}
			if s.node.BasicStatus().RaftState == raft.StateLeader {
				if startTime == 0 {
					startTime = cpuMicroseconds()
				}
				s.propose(batchSize)
			}
			s.process()
		}
		// The receivers append to the network during this loop. The next turn reuses its memory.
		for i := 0; i < len(network); i++ {
			receiver := servers[network[i].To-1]
			must(receiver.node.Step(network[i]))
			receiver.process()
		}
		network = network[:0]
	}
	fmt.Println(total * 1000000 / (cpuMicroseconds() - startTime))
}
