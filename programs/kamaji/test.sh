# Kamaji's calls to its datastore, and the kube-apiserver of a control plane that it hosts.

needs() { missing go kube-apiserver kubectl; }

install_kamaji() { go_install go.etcd.io/etcd/etcdctl/v3 && (cd "$home" && CGO_ENABLED=0 go test -c -o "$cache/bin/kamaji.test" ./kamaji); }

enable_users() { # as the manual has it
  create_group kamaji && cp ca.key kamaji/authority-0.key && (cd kamaji && bash -e -c "$(settings Kamaji 3)") && bash -e -c "$(settings Kamaji 4)"
}
every_node_knows_users() {
  local node
  for node in $(endpoints https:// " "); do
    until_true 30 env -i "PATH=$PATH" etcdctl --endpoints="$node" --cacert=kamaji/ca.crt --cert=kamaji/root.crt --key=kamaji/root.key auth status || return
  done
}
calls() (cd kamaji && kamaji.test -test.v -test.timeout 60s -test.run "$1")

start_apiserver() { # with the options that Kamaji gives it
  api=127.0.0.1:$(free_port)
  echo 'secret,admin,admin,system:masters' >kamaji/tokens
  start kamaji-apiserver kube-apiserver --etcd-servers="$(endpoints https:// ,)" --etcd-prefix=/default_one --etcd-compaction-interval=0 \
    --etcd-cafile=kamaji/ca.crt --etcd-certfile=kamaji/default_one.crt --etcd-keyfile=kamaji/default_one.key \
    --bind-address=127.0.0.1 --advertise-address=127.0.0.1 --secure-port="${api#*:}" --cert-dir=kamaji/apiserver --endpoint-reconciler-type=none \
    --service-cluster-ip-range=10.96.0.0/16 --service-account-issuer=https://kubernetes.default.svc \
    --service-account-key-file=kamaji/default_one.key --service-account-signing-key-file=kamaji/default_one.key \
    --authorization-mode=AlwaysAllow --token-auth-file=kamaji/tokens
  # It answers before its start hooks are done, and exits if a write of theirs fails, as one does when the leader is killed.
  until_true 120 kube get --raw /readyz && until_true 120 kube get namespace default
}
kube() { kubectl --kubeconfig=/dev/null --server="https://$api" --insecure-skip-tls-verify --token=secret "$@"; }
create_map() { kube get configmap "$1" || kube create configmap "$1" --from-literal=a=1; } # a request that timed out may have created it
goes_on() { kill_leader kamaji && until_true 120 create_map after && kube get configmap before after && calls TestEachSeesItsOwnKeysOnly; }

run_test() {
  check "Kamaji's calls are compiled" install_kamaji &&
    check "a group has users" enable_users &&
    check "every node knows the users" every_node_knows_users &&
    check "each control plane gets a user, a role and a certificate" calls TestSetUp &&
    check "it sees its own keys only" calls TestEachSeesItsOwnKeysOnly &&
    check "its kube-apiserver starts" start_apiserver &&
    check "it stores objects" create_map before &&
    check "all this goes on when the leader's node is killed" goes_on &&
    check "the node returns" restart_killed &&
    check "a control plane that has the group to itself compacts it" calls TestExclusive &&
    check "the API server stops" stop TERM kamaji-apiserver &&
    check "removed control planes leave nothing behind" calls TestRemoval
}
