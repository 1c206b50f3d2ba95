// Package testserver gives each storage test a new member, by running $STORE_PROGRAM.
package testserver

import (
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"sync/atomic"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/kubernetes"
	"go.etcd.io/etcd/server/v3/embed"
	recorders "k8s.io/apiserver/pkg/storage/testing"
)

const startLimit = 5 * time.Minute

// The tests have a network namespace of their own, so every port is free.
var members atomic.Int32

func NewTestConfig(testing.TB) *embed.Config {
	return &embed.Config{}
}

func RunEtcd(t testing.TB, config *embed.Config) *kubernetes.Client {
	number := members.Add(1)
	address := fmt.Sprintf("http://127.0.0.1:%d", 10000+number)
	// Without fsync, like the embedded etcd.
	member := exec.Command(os.Getenv("STORE_PROGRAM"), "--data-dir="+t.TempDir(), "--unsafe-no-fsync",
		"--listen-client-urls="+address, "--advertise-client-urls="+address,
		fmt.Sprintf("--listen-peer-urls=http://127.0.0.1:%d", 20000+number))
	if config != nil {
		member.Args = append(member.Args, "--experimental-watch-progress-notify-interval="+
			config.ExperimentalWatchProgressNotifyInterval.String())
	}
	member.Stderr = os.Stderr
	if err := member.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		member.Process.Kill()
		member.Wait()
	})
	awaitHealth(t, address)

	client, err := kubernetes.New(clientv3.Config{Endpoints: []string{address}})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { client.Close() })
	// The tests expect a client that is connected already.
	if _, err := client.KV.Get(t.Context(), "absent"); err != nil {
		t.Fatal(err)
	}
	// Some tests count requests through these.
	client.KV = recorders.NewKVRecorder(client.KV)
	client.Kubernetes = recorders.NewKubernetesRecorder(client.Kubernetes)
	return client
}

func awaitHealth(t testing.TB, address string) {
	for began := time.Now(); time.Since(began) < startLimit; time.Sleep(50 * time.Millisecond) {
		if response, err := http.Get(address + "/health"); err == nil {
			response.Body.Close()
			if response.StatusCode == http.StatusOK {
				return
			}
		}
	}
	t.Fatalf("%s is not healthy after %s", address, startLimit)
}
