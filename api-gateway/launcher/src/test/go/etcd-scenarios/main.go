// Command etcd-scenarios uses etcd's Go client as an application would, and prints what it sees.
// ForeignGoClientTest judges the output. Any error is a panic.
//
// usage: etcd-scenarios SCENARIO URL CA-FILE PASSWORD
package main

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strconv"
	"sync"
	"time"

	"go.etcd.io/etcd/client/pkg/v3/transport"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
	"go.uber.org/zap"
)

const (
	bound   = 100 * time.Second
	workers = 4
	rounds  = 10
)

var ctx = context.Background()

func main() {
	time.AfterFunc(bound, func() { panic("the scenario does not end") })
	scenarios := map[string]func(){
		"session": session, "mutex": mutex, "election": election, "stm": stm, "sync": autoSync,
	}
	scenarios[os.Args[1]]()
}

// session keeps a key for longer than its time to live, and is told when its lease is revoked.
func session() {
	const ttlSeconds = 5
	client := connect(0)
	kept := must(concurrency.NewSession(client, concurrency.WithTTL(ttlSeconds)))
	must(client.Put(ctx, "kept", "1", clientv3.WithLease(kept.Lease())))
	// A lease that nobody renews measures the time on the server's clock.
	timer := must(client.Grant(ctx, ttlSeconds+1))
	put := must(client.Put(ctx, "timer", "1", clientv3.WithLease(timer.ID)))
	expiry := <-client.Watch(ctx, "timer", clientv3.WithRev(put.Header.Revision+1))
	check(expiry.Err())
	fmt.Println("keys after the time to live:", count(client, "kept"))

	must(client.Revoke(ctx, kept.Lease()))
	<-kept.Done()
	fmt.Println("keys at the end:", count(client, "kept"))
}

// mutex has several clients increment a counter by a read and a write, which only the lock protects.
func mutex() {
	client := connect(0)
	holder := concurrency.NewMutex(newSession(client), "mutex")
	check(holder.Lock(ctx))
	fmt.Println(concurrency.NewMutex(newSession(client), "mutex").TryLock(ctx))
	check(holder.Unlock(ctx))

	contend(func(own *clientv3.Client) {
		lock := concurrency.NewMutex(newSession(own), "mutex")
		for range rounds {
			check(lock.Lock(ctx))
			must(own.Put(ctx, "guarded", add(value(own, "guarded"), 1)))
			check(lock.Unlock(ctx))
		}
	})
	fmt.Println("counter:", value(client, "guarded"))
}

// election observes a leader, its proclamation, and the candidate that has waited for it to resign.
func election() {
	client := connect(0)
	first := concurrency.NewElection(newSession(client), "vote")
	second := concurrency.NewElection(newSession(connect(0)), "vote")
	observer := concurrency.NewElection(newSession(connect(0)), "vote")
	observed := observer.Observe(ctx)
	printNext := func() { fmt.Println(string((<-observed).Kvs[0].Value)) }

	check(first.Campaign(ctx, "a1"))
	printNext()
	elected := make(chan error)
	go func() { elected <- second.Campaign(ctx, "b") }()
	await(func() bool { return count(client, "vote/") == 2 })
	check(first.Proclaim(ctx, "a2"))
	printNext()
	check(first.Resign(ctx))
	check(<-elected)
	printNext()
	fmt.Println("leader:", string(must(observer.Leader(ctx)).Kvs[0].Value))
}

// stm has several clients move units from one key to another without a lock.
func stm() {
	contend(func(own *clientv3.Client) {
		for range rounds {
			must(concurrency.NewSTM(own, func(memory concurrency.STM) error {
				memory.Put("from", add(memory.Get("from"), -1))
				memory.Put("to", add(memory.Get("to"), 1))
				return nil
			}))
		}
	})
	client := connect(0)
	fmt.Println("from:", value(client, "from"))
	fmt.Println("to:", value(client, "to"))
}

// autoSync waits until the client has replaced its URL by those of the member list, and goes on.
func autoSync() {
	client := connect(time.Second)
	await(func() bool { return !slices.Contains(client.Endpoints(), os.Args[2]) })
	fmt.Println(client.Endpoints())
	must(client.Put(ctx, "synced", "1"))
	fmt.Println("synced:", value(client, "synced"))
}

// connect returns a client that never synchronizes its endpoints if the interval is 0.
func connect(syncInterval time.Duration) *clientv3.Client {
	return must(clientv3.New(clientv3.Config{
		Endpoints:        []string{os.Args[2]},
		TLS:              must(transport.TLSInfo{TrustedCAFile: os.Args[3]}.ClientConfig()),
		Username:         "anything",
		Password:         os.Args[4],
		AutoSyncInterval: syncInterval,
		Logger:           zap.NewNop(),
	}))
}

func newSession(client *clientv3.Client) *concurrency.Session {
	return must(concurrency.NewSession(client))
}

// contend runs the work on several clients at once.
func contend(work func(*clientv3.Client)) {
	var all sync.WaitGroup
	for range workers {
		client := connect(0)
		all.Go(func() { work(client) })
	}
	all.Wait()
}

func await(condition func() bool) {
	for range time.Tick(20 * time.Millisecond) {
		if condition() {
			return
		}
	}
}

func count(client *clientv3.Client, prefix string) int64 {
	return must(client.Get(ctx, prefix, clientv3.WithPrefix())).Count
}

// value is empty if the key is absent.
func value(client *clientv3.Client, key string) string {
	for _, found := range must(client.Get(ctx, key)).Kvs {
		return string(found.Value)
	}
	return ""
}

// add takes an empty number for 0.
func add(number string, amount int) string {
	if number != "" {
		amount += must(strconv.Atoi(number))
	}
	return strconv.Itoa(amount)
}

func must[T any](result T, err error) T {
	check(err)
	return result
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}
