#!/usr/bin/env bash
# Builds the packages as an operator does, by build.sh. Then the server of the .deb must
# serve a put and a get. Installs nothing but what the build needs. CI runs this.
set -euo pipefail

packaging=$(cd -P "$(dirname "${BASH_SOURCE[0]}")" && pwd)
scratch=$(mktemp -d)
server=
trap '[[ ! $server ]] || { kill "$server"; wait "$server"; } || true; rm -rf "$scratch"' EXIT
cd "$scratch"

"$packaging/build.sh"
dpkg-deb --extract raft-kv.deb root
tar -tzf raft-kv.tar.gz ./usr/bin/raft-server >/dev/null

# Two free ports, which the kernel picks.
python3 - >cluster.json <<'END'
import json, socket
sockets = {name: socket.create_server(("127.0.0.1", 0)) for name in ("client", "peer")}
node = {name: "%s:%d" % one.getsockname() for name, one in sockets.items()}
print(json.dumps({"cluster_id": "package", "nodes": [{"id": 1, **node}]}))
END
root/usr/bin/raft-server --cluster cluster.json --id 1 --data-dir data &
server=$!
root/usr/bin/raft-client --cluster cluster.json put greeting hello
[[ $(root/usr/bin/raft-client --cluster cluster.json get greeting) == hello ]]
echo "The package's server serves a put and a get."
