package main

import (
	"context"
	"testing"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
)

// ledBy answers Status with the first byte of an endpoint as its member id.
type ledBy struct {
	clientv3.Maintenance
	leader uint64
}

func (l ledBy) Status(_ context.Context, endpoint string) (*clientv3.StatusResponse, error) {
	return &clientv3.StatusResponse{Header: &etcdserverpb.ResponseHeader{MemberId: uint64(endpoint[0])}, Leader: l.leader}, nil
}

func TestFindsTheServerThatLeads(t *testing.T) {
	servers := []string{"a", "b", "c"}
	if leader, err := findLeader(t.Context(), ledBy{leader: 'b'}, servers); leader != 1 || err != nil {
		t.Errorf("found %d, %v", leader, err)
	}
	if _, err := findLeader(t.Context(), ledBy{}, servers); err == nil {
		t.Error("found a leader where there is none")
	}
}
