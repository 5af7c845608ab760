# Three node processes with TLS, and groups on them; sourced by `run`, in whose temporary folder everything is.

cluster=demo.default
ports=()
declare -A group_ids=()

certificate() { # FILE COMMON-NAME NAMES: issued by the authority
  openssl req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj "/CN=$2" -keyout "$1.key" -out "$1.csr" &&
    openssl x509 -req -in "$1.csr" -days 2 -CA ca.crt -CAkey ca.key -extfile <(echo "subjectAltName=$3") -out "$1.crt"
}

endpoints() { # PREFIX SEPARATOR
  local all
  all=$(printf "$2${1}127.0.0.1:%s" "${ports[@]}")
  echo "${all#"$2"}"
}

start_node() { # NODE
  JAVA_TOOL_OPTIONS="-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xmx384m" start "node-$1" "$home/../bin/multiraft-node" --data "data-$1" \
    --node-id "$1" --listen "127.0.0.1:${ports[$1]}" --nodes "$(endpoints "" ,)" \
    --tls-cert "node-$1.crt" --tls-key "node-$1.key" --tls-ca ca.crt --cluster-name "$cluster" \
    --client-cert-auth --default-group kamaji --watch-progress-millis 5000
}

start_nodes() {
  local node
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=authority -keyout ca.key -out ca.crt &&
    certificate admin admin "URI:multiraft://$cluster/admin" || return 1
  for node in 1 2 3; do
    certificate "node-$node" "node-$node" "URI:multiraft://$cluster/node/$node,DNS:localhost,IP:127.0.0.1" || return 1
    ports[node]=$(free_port)
  done
  for node in 1 2 3; do start_node "$node"; done
  for node in 1 2 3; do until_true 120 answers "$node" || return 1; done
}

admin() { # NODE PATH CURL'S-ARGUMENTS...: calls the node's admin API
  curl -sS --fail-with-body -m 20 --cacert ca.crt --cert admin.crt --key admin.key "https://127.0.0.1:${ports[$1]}$2" "${@:3}"
}
answers() { admin "$1" /v1/node; }
ready() { admin "$1" /readyz; }
field() { sed -nE "s/.*\"$1\": ?\"?([^\",}]+).*/\1/p"; } # NAME: of the JSON that it reads

create_group() { # NAME: with a member on each node, and its client Secret as a folder of that name
  local id=$((${#group_ids[@]} + 1)) uid=uid-of-$1 node members=
  for node in 1 2 3; do
    members+="${members:+, }{\"serverId\": $node, \"nodeId\": $node, \"address\": \"127.0.0.1:${ports[$node]}\",
      \"incarnation\": \"$(answers "$node" | field incarnation)\"}"
  done
  for node in 1 2 3; do
    admin "$node" "/v1/groups/$id" -X PUT \
      -d "{\"uid\": \"$uid\", \"name\": \"$1\", \"namespace\": \"default\", \"mode\": \"bootstrap\", \"members\": [$members]}" || return 1
  done
  group_ids[$1]=$id
  mkdir "$1" && certificate "$1/tls" "$1" "URI:multiraft://$cluster/group/default/$1,URI:multiraft-uid://$cluster/$uid" &&
    cp ca.crt "$1" && until_true 120 leader "$1" &&
    ETCDCTL_ENDPOINTS=$(endpoints https:// ,) &&
    export ETCDCTL_ENDPOINTS ETCDCTL_CACERT=$PWD/$1/ca.crt ETCDCTL_CERT=$PWD/$1/tls.crt ETCDCTL_KEY=$PWD/$1/tls.key
}

leader() { # GROUP: prints the node that leads it
  local node found
  for node in 1 2 3; do
    [[ -f node-$node.pid ]] && found=$(admin "$node" "/v1/groups/${group_ids[$1]}" | field leaderNodeId) && [[ -f node-$found.pid ]] &&
      echo "$found" && return
  done
  return 1
}

kill_leader() { # GROUP: its node ends at once, as when a machine fails
  killed=$(leader "$1") && stop KILL "node-$killed"
}
restart_killed() { start_node "$killed" && until_true 120 ready "$killed"; }
is_node_missing() { [[ -n ${killed:-} && ! -f node-$killed.pid ]]; }
