// The command runs the tests of etcd and of Kubernetes' storage layer against three nodes, and
// compares the results with the file "expected". See docs/testing.md.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"regexp"
	"syscall"
	"time"
)

const (
	etcdTests = "go.etcd.io/etcd/tests/v3"
	apiserver = "k8s.io/apiserver"
)

// The packages whose tests talk to a server. Others of etcd's test the server's files and options.
var suites = []suite{
	{name: "common", pkg: etcdTests + "/common"},
	{name: "integration", pkg: etcdTests + "/integration"},
	{name: "clientv3", pkg: etcdTests + "/integration/clientv3"},
	{name: "lease", pkg: etcdTests + "/integration/clientv3/lease"},
	{name: "examples", pkg: etcdTests + "/integration/clientv3/examples", quick: true},
	{name: "concurrency", pkg: etcdTests + "/integration/clientv3/concurrency", quick: true},
	{name: "recipes", pkg: etcdTests + "/integration/clientv3/experimental/recipes"},
	{name: "naming", pkg: etcdTests + "/integration/clientv3/naming", quick: true},
	{name: "connectivity", pkg: etcdTests + "/integration/clientv3/connectivity"},
	{name: "grpcproxy", pkg: etcdTests + "/integration/proxy/grpcproxy"},
	{name: "kubernetes", pkg: apiserver + "/pkg/storage/etcd3", quick: true},
	{name: "cacher", pkg: apiserver + "/pkg/storage/cacher"},
}

func main() {
	node := flag.String("node", "../../bin/multiraft-node", "the program that runs a node")
	quick := flag.Bool("quick", false, "leave out the suites that take long")
	only := flag.String("run", "", "regular expression for the names of the tests to run, such as common/TestKVPut")
	buildOnly := flag.Bool("build-only", false, "compile the tests, but do not run them")
	flag.Usage = func() {
		fmt.Fprintln(flag.CommandLine.Output(), "Runs etcd's and Kubernetes' tests against three nodes. Options:")
		flag.PrintDefaults()
	}
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	passed, err := run(ctx, *node, *quick, *only, *buildOnly)
	if err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
	}
	if err != nil || !passed {
		stop()
		os.Exit(1)
	}
}

func run(ctx context.Context, node string, quick bool, only string, buildOnly bool) (bool, error) {
	filter, err := regexp.Compile(only)
	if err != nil {
		return false, err
	}
	expected, err := readExpected("expected")
	if err != nil {
		return false, err
	}
	out, err := filepath.Abs("target")
	if err != nil {
		return false, err
	}
	start := time.Now()
	chosen := chooseSuites(quick, only)
	if len(chosen) == 0 {
		return false, errors.New("no suite has this name")
	}
	if err := build(ctx, out, chosen); err != nil {
		return false, err
	}
	fmt.Printf("Built in %.0f s\n", time.Since(start).Seconds())
	if buildOnly {
		return true, nil
	}

	var servers *control
	defer func() { servers.close() }()
	var report report
	for _, s := range chosen {
		if servers == nil || servers.nodes.timing != s.timing() {
			servers.close()
			if servers, err = startControl(node, filepath.Join(out, "nodes"), s.timing()); err != nil {
				return false, err
			}
		}
		start := time.Now()
		results, err := s.run(ctx, out, servers, expected, filter)
		if err != nil {
			return false, err
		}
		report.add(s, results, expected, only != "", time.Since(start))
	}
	return report.print(), nil
}

func chooseSuites(quick bool, only string) []suite {
	name := regexp.MustCompile(`^\^?([a-z0-9]+)/[^|]*$`).FindStringSubmatch(only)
	var chosen []suite
	for _, s := range suites {
		if (s.quick || !quick) && (name == nil || name[1] == s.name) {
			chosen = append(chosen, s)
		}
	}
	return chosen
}
