package main

import (
	"context"
	"testing"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc"
)

// member answers reads and Status with its id.
type member struct {
	clientv3.KV
	etcdserverpb.MaintenanceClient
	id uint64
}

func (m member) Get(context.Context, string, ...clientv3.OpOption) (*clientv3.GetResponse, error) {
	return &clientv3.GetResponse{Header: &etcdserverpb.ResponseHeader{MemberId: m.id}}, nil
}

func (m member) Status(context.Context, *etcdserverpb.StatusRequest, ...grpc.CallOption) (*etcdserverpb.StatusResponse, error) {
	return &etcdserverpb.StatusResponse{Header: &etcdserverpb.ResponseHeader{MemberId: m.id}}, nil
}

func TestForwardedReadIsNotOfOwnData(t *testing.T) {
	own, other := member{id: 1}, member{id: 2}
	if err := readOwnData(t.Context(), own, own); err != nil {
		t.Errorf("own read: %v", err)
	}
	if readOwnData(t.Context(), other, own) == nil {
		t.Error("a forwarded read was accepted")
	}
}

func TestGroupsShareAllKeys(t *testing.T) {
	for _, groups := range []int{1, 7, 3_000} {
		load := rollout{client: &client{groups: make([]context.Context, groups)}}
		next := 0
		for group := range groups {
			first, end := load.keysOf(group)
			if first != next || end-first < storeKeys/groups {
				t.Fatalf("group %d of %d has keys %d to %d", group, groups, first, end)
			}
			next = end
		}
		if next != storeKeys {
			t.Errorf("%d groups have %d keys", groups, next)
		}
	}
}
