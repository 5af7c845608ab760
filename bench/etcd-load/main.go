// The load of bench/run for etcd's API, sent by etcd's own client.
//
//	etcd-load [-cert FILE -key FILE -cacert FILE] GROUPS HOST:PORT...
//
// It takes the commands of io.multiraft.bench.load.Load on its standard input, and answers alike.
// In addition, "compact" drops all but the last version of each key, and "watch N" keeps so many
// watches open. "step" does the next step with a large store; after the last, its answer is empty.
// "fill" spreads its keys over the groups; they are put again steadily from "start-writes" to
// "stop-writes". "own-data N" waits until server N answers without forwarding.
// "start-failover" names the server that leads, and writes to the others until "stop-failover";
// "others-read" waits until reads succeed there.
// "values N" sets the bytes of a value for the next rounds, and "clients N" gives each of their first
// N outstanding requests a client with its own connections.
package main

import (
	"bufio"
	"crypto/tls"
	"errors"
	"flag"
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"

	"go.etcd.io/etcd/client/pkg/v3/transport"
)

func main() {
	var files transport.TLSInfo
	flag.StringVar(&files.CertFile, "cert", "", "client certificate, for TLS")
	flag.StringVar(&files.KeyFile, "key", "", "its key")
	flag.StringVar(&files.TrustedCAFile, "cacert", "", "authority of the servers")
	flag.Parse()
	if err := serve(flag.Args(), files); err != nil {
		fmt.Fprintln(os.Stderr, "etcd-load:", err)
		os.Exit(1)
	}
}

func serve(args []string, files transport.TLSInfo) error {
	if len(args) < 2 {
		return errors.New("usage: etcd-load GROUPS HOST:PORT [HOST:PORT ...]")
	}
	groups, err := strconv.Atoi(args[0])
	if err != nil || groups < 1 {
		return fmt.Errorf("%q is not a number of groups", args[0])
	}
	var secure *tls.Config
	if !files.Empty() {
		if secure, err = files.ClientConfig(); err != nil {
			return err
		}
	}
	// Attempts to connect would take processor time from servers that start, so they wait for the
	// first command.
	input := bufio.NewReader(os.Stdin)
	if _, err := input.Peek(1); err != nil {
		return nil // there is none
	}
	client, err := connect(args[1:], groups, secure)
	if err != nil {
		return err
	}
	all := &loads{
		client:   client,
		load:     newWorkload(client, groups),
		large:    &largeStore{client: client},
		restarts: &rollout{client: client},
		failures: &failover{client: client},
	}
	lines := bufio.NewScanner(input)
	for lines.Scan() && lines.Text() != "quit" {
		if answer, err := all.execute(lines.Text()); err != nil {
			fmt.Println("error", strings.ReplaceAll(err.Error(), "\n", "; "))
		} else {
			fmt.Println("ok", answer)
		}
	}
	return lines.Err()
}

// loads keep what they have written from one command to the next.
type loads struct {
	client   *client
	load     *workload
	large    *largeStore
	restarts *rollout
	failures *failover
	// neighbours is nil until they first run.
	neighbours *neighbours
}

func (l *loads) execute(line string) (string, error) {
	switch line {
	case "ready":
		return "", l.client.awaitLeaders()
	case "compact":
		return "", l.client.compact()
	case "step":
		return l.large.nextStep()
	case "fill":
		return "", l.restarts.fill()
	case "start-writes":
		l.restarts.startWrites()
		return "", nil
	case "stop-writes":
		return l.restarts.stopWrites()
	case "start-failover":
		leader, err := l.failures.start()
		return strconv.Itoa(leader), err
	case "others-read":
		return "", l.failures.awaitReads()
	case "stop-failover":
		return l.failures.stop()
	case "verify":
		return l.verify()
	}
	if _, err := fmt.Sscanf(line, "values %d", &l.load.valueBytes); err == nil {
		return "", nil
	}
	var clients int
	if _, err := fmt.Sscanf(line, "clients %d", &clients); err == nil {
		l.load.ownStores, err = l.client.separate(clients)
		return "", err
	}
	var server int
	if _, err := fmt.Sscanf(line, "own-data %d", &server); err == nil {
		return "", l.restarts.awaitOwnData(server)
	}
	var watches int
	if _, err := fmt.Sscanf(line, "watch %d", &watches); err == nil {
		return "", l.client.watch(watches)
	}
	var kind request
	var outstanding, millis int
	_, err := fmt.Sscanf(line, "run %s %d %d", &kind, &outstanding, &millis)
	duration := time.Duration(millis) * time.Millisecond
	var result result
	switch {
	case err == nil && preparations[kind] != nil:
		result, err = coordinate(l.client, preparations[kind], outstanding, duration)
	case err == nil && (kind == put || kind == get || kind == list || kind == txn || kind == mixed):
		result, err = l.load.run(kind, outstanding, duration)
	case err == nil && kind == neighbour:
		result, err = l.runNeighbours(outstanding, duration)
	default:
		return "", fmt.Errorf("unknown command %q", line)
	}
	if result.failures > 0 {
		fmt.Fprintln(os.Stderr, result.failures, "failures, the last:", result.lastFailure)
	}
	return result.line(), err
}

func (l *loads) runNeighbours(outstanding int, duration time.Duration) (result, error) {
	if l.neighbours == nil {
		if err := shareLeader(l.client); err != nil {
			return result{}, err
		}
		quiet, err := dial(l.client.secure, l.client.all.Endpoints()...)
		if err != nil {
			return result{}, err
		}
		l.neighbours = newNeighbours(l.client, &client{all: quiet, groups: l.client.groups}, len(l.client.groups))
	}
	return l.neighbours.run(outstanding, l.load.valueBytes, duration)
}

// verify reads all keys back, and returns how many there are.
func (l *loads) verify() (string, error) {
	slots := l.load.allSlots()
	if l.neighbours != nil {
		slots = append(slots, l.neighbours.allSlots()...)
	}
	return strconv.Itoa(len(slots)), verify(l.client, slots)
}
