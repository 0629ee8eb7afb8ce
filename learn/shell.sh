# Shell functions for the chapters' experiments with real servers. Load them in bash, from the
# course's directory:
#
#   source learn/shell.sh stage3_log_repl
#
# Node N serves its clients at port 7000 + N. Each experiment gets a new directory, $experiment. There,
# node N keeps its files in node-N/, and prints to node-N.log.
# shellcheck shell=bash

stage=$1
nodes=3  # the size of the cluster
base=${BASE_PORT:-7000}
experiment=''  # `start` makes it
pid=()
payers=() highest_token=0  # for pay
bazel build "//$stage:server" "//$stage:client"

# start 1 2 [OPTION...]: starts these nodes, and waits until each one responds, or has exited.
# Stages 0 and 1 have only node 1. The array `pid` has each started node's process id.
start() {
  local id ids=() place=()
  while [[ ${1-} == [1-9] ]]; do ids+=("$1"); shift; done
  if [[ ! $experiment ]]; then
    experiment=$(mktemp -d raft-experiment-XXXXXX) || return
    directories_to_finish+=("$PWD/$experiment")
  fi
  for id in "${ids[@]}"; do
    if [[ $stage != stage[01]_* ]]; then place=(--nodes "$nodes" --id "$id"); fi
    if [[ $stage != stage[012]_* && " $*" != *" --data-dir"* ]]; then
      place+=(--data-dir "$experiment")
    fi
    "bazel-bin/$stage/server" "${place[@]}" "$@" &>"$experiment/node-$id.log" &
    pid[id]=$!
    nodes_to_finish+=("$!")
    # Waits until the port accepts a connection (bash's /dev/tcp), or the process is gone.
    until (: <>"/dev/tcp/127.0.0.1/$((base + id))") 2>/dev/null || [[ ! -e /proc/${pid[id]} ]]; do
      sleep 0.02
    done
    if [[ -e /proc/${pid[id]} ]]; then at "$id" status >/dev/null; fi
  done
}

# at 2 get color: runs the client against node 2.
at() { "bazel-bin/$stage/client" --server "127.0.0.1:$((base + $1))" "${@:2}"; }

# client get color: runs the client against the whole cluster. From stage 4 on.
client() { "bazel-bin/$stage/client" --nodes "$nodes" "$@"; }

# status 2 term: prints one field of node 2's status, as term=3.
status() { at "$1" status | sed -E "s/.*\"$2\":\"?([^,\"}]*).*/$2=\1/"; }

# leader: waits until a node leads, and prints its id. From stage 6 on.
leader() {
  local id
  while true; do
    for id in "${!pid[@]}"; do
      if [[ $(status "$id" role) == role=leader ]]; then echo "$id"; return; fi
    done
  done
}

# kill9 1 2: ends these nodes with kill -9, which gives them no chance to clean up.
kill9() {
  local id
  for id; do
    kill -9 "${pid[id]}"
    wait "${pid[id]}" 2>/dev/null
    unset "pid[id]"
  done
}

# freeze 2: stops the process of node 2, and waits until all its threads stand still.
# The kernel keeps accepting connections and bytes for it.
freeze() {
  kill -STOP "${pid[$1]}"
  while grep -h ^State: "/proc/${pid[$1]}"/task/*/status | grep -qv stopped; do sleep 0.02; done
}

# thaw 2: resumes the process of node 2.
thaw() { kill -CONT "${pid[$1]}"; }

# take_lock alice: waits until Alice has the key "lock" for two seconds, and prints her fencing
# token, the index of that write. In stage 8.
take_lock() {
  local response
  until response=$(client --json cas --expect-absent --ttl-s 2 lock "$1" 2>/dev/null); do
    sleep 0.2
  done
  grep -oP '"index":\K\d+' <<<"$response"
}

# pay alice [TOKEN]: plays a bank that books Alice's payment, and prints who has paid so far. It
# refuses a fencing token that is lower than the highest it has seen.
pay() {
  local token=${2:-$highest_token}
  if ((token < highest_token)); then
    echo "refused: token $token is lower than $highest_token"
    return 1
  fi
  highest_token=$token
  payers+=("$1")
  echo "paid by [${payers[*]}]"
}

# finish: ends the nodes that `start` has started, and removes the directories that it has made, also
# those of an experiment that was left unfinished in this shell.
finish() {
  local job
  for job in $(jobs -p); do
    [[ " ${nodes_to_finish[*]} " == *" $job "* ]] || continue
    kill -9 "$job"
    wait "$job"
  done 2>/dev/null
  rm -rf "${directories_to_finish[@]}"
  experiment='' pid=() nodes_to_finish=() directories_to_finish=()
}
