package io.leme.bench.command;

/// The declarations of the commands that compare clusters with those of etcd.
final class ComparisonFlags {
    static final String COMPARE =
            """
            Runs the same load on Leme, etcd and a no-op server (the ceiling) in turn.
            Writes results.txt, results.jsonl, index.html and, for open, latency.svg.
            Scenarios with network delay are KIND:ROUND_TRIP_MS:LOAD[:VALUE_BYTES]. LOAD is
            requests per second for open, read and rolling-restart, and requests in flight
            for closed. `rolling-restart` alone means rolling-restart:2:1000:3000.
            beside:JOB measures a quiet client beside a heavy one. JOB is nobody, queue,
            oldest, locks, names, pages, lists, snapshots, leases, prefixes, small-puts,
            large-puts or resumes; `beside` alone means all of them.
            Other scenarios are KIND:MEMBERS:IN_FLIGHT[:SIZE], where KIND is put, put-open,
            rest-put, txn, get, range, range-stream, count, watch, watch-in-turn, watchers,
            catch-up, stalled-watch, keep-alive, large, failover, move-leader, start or
            cold. The contender `gateway` is machines of `leme up`, called with a service
            account's token; the others then use TLS too. It leaves out rolling-restart,
            queue, snapshots, range-stream, catch-up, stalled-watch, large, failover and
            move-leader.
            $ leme bench compare --scenarios put:3:256,open:40:500:3000
            * --scenarios LIST  Scenarios to run, or `all` (default: 11 common ones).
            * --contenders LIST = leme,etcd,ceiling  Servers; the first is compared with the others.
            * --etcd NAME=PATH  Add an etcd binary; repeatable. etcd=PATH replaces the default one.
            * --rounds N = 3  Measurements of each server, interleaved.
            * --duration --seconds DURATION = 5s  Length of each measurement.
            * --warm-up DURATION = 200s  Load before the first round, for JIT compilation.
            --warm-up-of NAME=SECONDS = etcd=20,ceiling=60  Warm-up of individual servers.
            --tls  Use TLS for the stores in all scenarios, not only in those of production.
            --ramp DURATION = 2s  Unmeasured load before each measurement.
            --rate N = 0  Requests per second of put-open, failover and move-leader. With 0,
                put-open uses a percentage of the slowest store's rate, and the others 500.
            * --output-dir --output DIR = leme-bench  Directory for the results.
            """;

    static final String KEYS =
            """
            Times get, list, put, delete, transaction, lease, lock and watch through gRPC,
            REST, /v3 and the Java client, one call at a time, on three machines of
            `leme up`, of the bare store and of etcd with TLS, in turn. The REST of the last
            two is their /v3. It uses 10 keys, many keys and many namespaces, and prints the
            medians with the worst ratio first. The Java client stays in one namespace.
            $ leme bench keys --etcd ./etcd
            * --etcd PROGRAM = etcd  The etcd to compare with.
            * --keys N = 100000  Keys of the large namespace.
            * --namespaces N = 1000  Namespaces of 10 keys, each with a service account.
            * --duration DURATION = 25s  Length of each of the three measurements.
            * --warm-up DURATION = 90s  Unmeasured load before the first, for JIT compilation.
            * --output-dir --output DIR = leme-bench  Directory for keys.txt.
            """;

    private ComparisonFlags() {}
}
