package io.leme.bench.command;

import io.leme.common.cli.CommandSpec;

/// The declarations of `leme bench`.
public final class BenchCommands {
    private static final String TEMP_DIR =
            """
            --temp-dir --directory DIR  Directory for server data (default: the system's).
            """;

    private static final String JAVA_OPTS =
            """
            --java-opts OPTIONS  Additional JVM options for the servers, such as '-Xmx1g'.
            """;

    private static final String LOAD =
            """
            * --endpoints --endpoint URLS = http://127.0.0.1:2379  Client URLs of the store.
            --cacert FILE  CA certificate that verifies the store.
            --cert FILE  Client certificate.
            --key FILE  Private key of the client certificate.
            * --duration --seconds DURATION = 10s  Length of the measurement.
            --warm-up DURATION = 3s  Unmeasured load before the measurement.
            * --connections N = 8  HTTP/2 connections, distributed over the endpoints.
            * --in-flight N = 256  Maximum number of concurrent requests.
            * --rate N = 0  Requests per second; 0 is unlimited. With a rate, latency is measured
                from the time a request was due.
            * --keys N = 100000  Number of keys.
            * --value-bytes N = 256  Size of a value.
            --prefix TEXT = bench/  Prefix of all keys.
            """;

    private static final String TRAIN =
            """
            --gateways URLS  Gateways of the members, which get the load instead of them.
            --kubeconfig FILE  An administrator of these gateways.
            """;

    private static final String RANGE =
            """
            Reads the keys written by `leme bench put` with the same flags.
            $ leme bench range --range-keys 100
            * --serializable  Read the member's local state, without a quorum.
            * --range-keys N = 1  Keys per read.
            """;

    private static final String WATCH =
            """
            $ leme bench watch --watchers 1000 --in-flight 8
            * --watchers N = 100  Watchers of the prefix, distributed over the connections.
            """;

    private static final String COST =
            """
            Starts three members with TLS and sends one put at a time, first to the leader
            and then to a follower. Requires Linux, and strace to count system calls.
            Bytes written to disk are counted for the whole machine. Then saturates the
            members, directly and through a gateway, and times each serial thread.
            $ leme bench cost --value-sizes 300,3000
            --puts N = 800  Puts for each size and member.
            --value-sizes LIST = 3000,30000  Sizes of the values in bytes.
            --duration DURATION = 10s  Length of each saturating load; 0s leaves them out.
            --warm-up DURATION = 30s  Unmeasured load on each new cluster.
            """;

    private static final String GROWTH =
            """
            Times each operation at a size N and at 10 N. Ten times the bystanders may take
            1.5 times as long, and ten times the work 12 times. Exits with 1 if Leme exceeds
            a bound or gives a wrong answer.
            $ leme bench growth --rows deleted-keys,snapshot --etcd ./etcd
            * --rows LIST  Any of put, watch, other-watches, catch-up, prev-kv, deleted-keys,
                descending, old-count, range-after-write, lease-listing, snapshot,
                delete-prefix, label-watches, namespace, definitions (default: all).
            * --scale N = 100  Percentage of each row's usual N.
            * --duration DURATION = 2s  Least time for which a row is measured.
            --rounds N = 15  Least number of measurements at each size.
            --warm-up DURATION = 2s  Unmeasured rounds before those.
            * --etcd PROGRAM  Also measure this etcd binary.
            --earlier PROGRAM  Also measure an earlier release, given by its `leme` script.
            --kubeconfig FILE  Also measure this API server, which needs a namespace controller.
            --start-with COMMAND  Shell command that runs it and its store in an empty directory.
            """;

    private static final String ARCHIVE =
            """
            Starts three members with an archive and sends puts at a fixed rate.
            $ leme bench archive --rate 500 --duration 2m
            --archive-url --archive URL  Unused directory or s3://BUCKET/PREFIX, which is kept
                afterwards (default: a temporary directory).
            --rate N = 1000  Puts per second.
            --value-bytes N = 3000  Size of a value.
            --duration --seconds DURATION = 60s  Length of the measurement.
            --warm-up DURATION = 20s  Unmeasured load before the measurement.
            """;

    private static final String FOLLOW =
            """
            Sends puts at a fixed rate to an etcd: alone, with one watcher, and with a
            standby instead. Reports etcd's CPU time, the standby's time to catch up, and
            the lag from the acknowledgement of a put to its event.
            $ leme bench follow --etcd ./etcd --round-trip 40ms
            --etcd PROGRAM = etcd  The source, of version 3.5 to 3.7.
            --members N = 1  Members of each cluster.
            --round-trip DURATION = 0s  Round trip from the watcher or the standby to the source.
            --rate N = 1000  Puts per second.
            --value-bytes N = 1000  Size of a value.
            --duration DURATION = 60s  Length of each measurement.
            --warm-up DURATION = 30s  Unmeasured load before each measurement.
            --fill-mib N = 0  Write this many MiB of values to the source first.
            --compaction-interval DURATION = 0s  Compact the source while the standby catches
                up, first after at most 10 s; 0 is never.
            --delete-keys N = 0  At the end, delete this many keys in one revision.
            """;

    private static final String GATEWAY =
            """
            Scenarios with small JSON objects: create, memory, get, update, lease, list,
            watch, or `all` of these. With large objects: patch (status of watched pods)
            and apply (custom resources). On a new server: first-small and first-large
            (the first pod creations), and cold (two minutes of creates, gets and leases).
            Writes results.txt and results.jsonl.
            $ leme bench gateway --server up --scenarios patch,apply
            * --scenarios LIST = all  Scenarios to run.
            * --rounds N = 3  Measurements of each scenario.
            * --duration --seconds DURATION = 2s  Length of each measurement.
            * --warm-up DURATION = 10s  Unmeasured load before the first round.
            --ramp DURATION = 1s  Unmeasured load before each measurement.
            --idle DURATION = 0s  Pause after the start in first-small and first-large.
            * --output-dir --output DIR = leme-bench-gateway  Directory for the results.
            # Load
            --http 1.1|2 = 2  HTTP version. kubelet and kubectl use 2.
            * --connections N = 32  Connections, except in list and watch.
            --streams N = 1  Concurrent requests per HTTP/2 connection.
            * --pods N = 2000  Pods in get, update and list.
            --watchers N = 100  Watchers in watch, each on its own connection.
            --watched-writes N = 100  Writes per second in watch.
            --small-pods N = 1500  Pods in first-small.
            --large-pods N = 3000  Pods in first-large and patch.
            --pod-bytes N = 28672  Approximate stored size of a large pod.
            --patch-watchers N = 10  Watchers in patch; may be 0.
            --custom-objects N = 500  Objects in apply.
            # Servers (several are measured in turn)
            * --server gateway|up  Start `leme gateway` with a store, or `leme up`
                (default: gateway, unless --kubeconfig is given).
            * --kubeconfig --against FILE  Measure this API server; repeatable. It should have no
                scheduler or controllers, which would react to the pods.
            --server-pid PID[,PID...]  For each --kubeconfig, the processes of the API server and
                then of its store. Required to report CPU time and memory.
            --start-with COMMAND  For each --kubeconfig, a shell command that runs the server and
                its store in an empty directory.
            """;

    private static final String CLUSTER =
            """
            Starts `leme up` and acts as the kubelets, scheduler and ReplicaSet controller
            of a cluster that grows in steps. A step passes if there are no errors or missed
            events, and p99 is under 1 s for single calls and under 30 s for lists.
            Stops at the first failed step, checks all pods, and writes cluster.txt.
            Exits with 1 if anything failed.
            $ leme bench cluster --nodes 1000 --steps 2
            * --nodes N = 5000  Nodes in the last step.
            * --steps N = 5  Number of equal steps.
            * --pods-per-node N = 30  Pods on each node.
            --pod-bytes N = 28672  Size of a new pod's JSON.
            --deployments N = 300  Deployments that own the pods.
            --watched-percent N = 10  Percentage of config maps and secrets that kubelets watch.
            --turnover N = 4  Pods replaced per second and 1,000 nodes.
            --node-lists N = 10  Lists of one node's pods per second.
            --lease-interval DURATION = 10s  Time between renewals of a node's lease.
            --node-status-interval DURATION = 5m  Time between status updates of a node.
            --list-interval DURATION = 10s  Time between lists of a namespace's pods and of all
                nodes, and between changes of a config map and of a secret.
            --ramp DURATION = 5s  Unmeasured load before each measurement.
            * --duration --seconds DURATION = 30s  Length of the measurement in each step.
            * --pods-only  Only create and check the pods, without kubelets or load.
            * --keep-going  Continue after a step fails under load.
            * --kubeconfig --against FILE  Use this API server, as its administrator. It must have
                no nodes, pods, scheduler or controllers. Created objects are not deleted.
            --server-pid PID[,PID...]  Processes of that server and its store. Required to report
                CPU time and memory.
            * --output-dir --output DIR = leme-bench-cluster  Directory for the results.
            """;

    private static final String OVERLOAD =
            """
            Starts `leme up` and overloads it while a second user sends normal requests.
            Exits with 1 if the server dies, that user gets an error, or the load gets an
            unexpected response. Writes overload.txt.
            Scenarios: huge-pod, bad-labels, merge-patch, large-creates, stalled-writers,
            large-puts, json-range, history, stalled-readers, kubectl, list-FORM (one list)
            and lists-FORM (20 at once). FORM is json, protobuf, table, metadata or yaml.
            $ leme bench overload --scenarios huge-pod,lists-json
            --scenarios LIST = all  Scenarios to run; `all` omits those with YAML.
            --heap SIZE = 256m  Heap of the server, or `default` for the launcher's.
            --rounds N = 10  Repetitions of each scenario.
            --pods N = 50000  Pods to list, if that many fit.
            --keys N = 1000000  Keys in json-range.
            --http LIST = 2,1.1  HTTP versions that the rounds use in turn. 2 uses one connection,
                and 1.1 one per request.
            --idle DURATION = 0s  Wait this long at the end, then measure memory again.
            --output-dir --output DIR = leme-bench-overload  Directory for the results.
            """;

    private static final String SOAK =
            """
            Starts `leme up`, updates large objects of many kinds, and measures the heap
            after full collections. Exits with 1 if a request fails or the heap is still
            growing at the end. Writes soak.txt and soak.svg.
            $ leme bench soak --duration 10m
            --heap SIZE = 512m  Heap of the server, or `default` for the launcher's.
            --kinds N = 48  Custom resources, with one object each.
            --updates N = 10000  Updates of each object.
            --object-bytes N = 20000  Size of an object.
            --duration DURATION = 1h  Stop after this time, even if updates remain.
            --output-dir --output DIR = leme-bench-overload  Directory for the results.
            """;

    private static final String WORKLOADS =
            """
            Starts `leme up --nodes`, creates Deployments one at a time, and measures the
            time until each is available.
            $ leme bench workloads --deployments 50 --resets 10
            --nodes N = 3  Simulated nodes.
            --deployments N = 20  Deployments per round.
            --replicas N = 3  Pods per Deployment.
            --resets N = 0  Test cases at the end of a round, each followed by a cluster reset.
            --rounds N = 5  Rounds, each on a new server.
            --kubeconfig --against FILE  Run one round on this cluster, and leave the Deployments.
            """;

    private static final String HISTORY =
            """
            Writes a long history of pods, then measures its size, lists of the present and
            the past, and the log of one pod.
            $ leme bench history --pods 500 --changes 100000
            --pods N = 5000  Pods that exist at any time.
            --changes N = 8640000  Revisions; the default is one day at 100 per second.
            --turnover N = 2  Percentage of the changes that delete a pod.
            --rounds N = 25  Measurements of each request.
            --warm-up N = 25  Unmeasured rounds before those.
            --keep DIR  Keep the data in DIR, and reuse a history that is already there.
            """;

    private static final String RIG =
            """
            Starts a control plane and two workers with containerd, kubelet and kube-proxy,
            in namespaces without a link to the host's network. Needs Linux and root. Runs
            until Ctrl-C, or runs the command after `--` on the control plane's machine.
            $ leme bench rig
            $ leme bench rig --control-plane kubernetes -- kubectl get nodes
            --control-plane leme|replicated|mixed|kubernetes|kubeadm = leme
                replicated is Leme on three machines behind HAProxy; mixed is Leme with the
                controllers and the scheduler of Kubernetes; kubernetes also has etcd and
                kube-apiserver; kubeadm runs those four as static pods on all machines.
            --network FILE  Manifest of a pod network (default: bridges and static routes).
            --image FILE  Image archive for the workers, as from `docker save`; repeatable.
            """;

    private static final String CONTROL_PLANE =
            """
            Measures processor time and memory on the cluster of `leme bench rig`, idle and
            until the pods of a Deployment are ready, and the time until all have nodes.
            $ leme bench control-plane --rounds 1
            --contenders LIST = leme,kubernetes  Any of leme, mixed, kubernetes.
            --pods N = 100  Replicas of the Deployment.
            --rounds N = 3  New clusters of each contender.
            --warm-up DURATION = 150s  Wait after the start, in which Leme warms itself up.
            --duration DURATION = 30s  Length of the idle measurement.
            """;

    private static final String VERIFY_STORE =
            """
            Runs random clients on local clusters under random, overlapping faults. Checks
            linearizability, watches, leases, locks, snapshots, member hashes and liveness.
            $ leme bench verify --duration 10m --faults kill,partition
            $ leme bench verify --switches 200 --rate 50 --etcd ./etcd
            * --switches N  Promote a standby N times, with faults and kills of `leme promote`.
                Then --etcd is the first source of each round, --members defaults to 1,3,
                and --duration to no limit.
            * --etcd PROGRAM  Test this etcd binary instead of Leme.
            --leme PROGRAM  Test another build of Leme, given by its `leme` script.
            --earlier PROGRAM  Mix in members of an earlier release, given by its `leme` script.
            * --members LIST = 3,5,1  Cluster sizes, which the rounds use in turn.
            * --faults LIST  Any of kill, kill-all, shutdown, pause, isolation, partition,
                one-sided-cut, blocked-port, partial-cut, delay, connection-reset, clock-jump,
                slow-disk, failed-sync, full-disk, power-cut, bit-flip-in-log,
                bit-flip-in-state, member-change, leader-move, defragmentation, snapshot,
                release-change (default: all that this machine supports).
            --every-kind  Continue each round until every kind of fault has occurred.
            --rate N = 500  Maximum requests per second.
            --flag FLAG  Additional flag for the members; repeatable.
            """;

    private static final String VERIFY_GATEWAY =
            """
            Runs Kubernetes clients on two gateways and three members under random faults.
            Checks linearizability, lists, watches, the delay of role and policy changes,
            cluster IPs, node ports, quotas and liveness. Clients of gRPC and REST check the
            keys, watches, leases, locks and elections of two namespaces meanwhile, and give
            up some of their calls. The second gateway reads all kinds through its index.
            $ leme bench verify gateway --faults kill,long-cut
            * --faults LIST  Any of kill, pause, cut, long-cut, partial-cut, delay,
                connection-reset, damaged-index, deleted-index, full-index, foreign-index
                (default: all).
            * --member-faults = true  Also kill, pause and isolate members of the store.
            ! --no-member-faults  The opposite.
            --rate N = 200  Maximum requests per second for objects, and also for keys.
            """;

    private static final String VERIFY_MATRIX =
            """
            Gives one of three members one fault at a time, under writes, a watch, a lease
            and a gateway. Clients must be served within 10 s, at no more than twice their
            usual median, and lose nothing. Afterwards each member must be whole or name the
            command that it needs. Writes matrix.md, and exits with 1 after a miss.
            $ leme bench verify matrix --faults hung-sync,flipped-table --victims leader
            * --faults LIST  Any of kill, pause, slow-sync, hung-sync, hung-read, io-error,
                full-disk, blocked-inbound, blocked-outbound, flipped-log, cut-log,
                missing-log, flipped-vote, cut-vote, missing-vote, flipped-table, cut-table,
                missing-table, flipped-manifest, cut-manifest, missing-manifest (default: all).
            * --victims LIST = leader,follower  Roles of the member that gets the fault.
            * --etcd PROGRAM  Test this etcd binary, of version 3.6 or later, instead of Leme.
            --leme PROGRAM  Test the store of another build of Leme, given by its `leme` script.
            --hold DURATION = 5s  Least time for which a fault lasts.
            --bound DURATION = 45s  Time after a fault within which the members must be whole.
            --flag FLAG  Additional flag for the members; repeatable.
            --java-opts OPTIONS = -XX:TieredStopAtLevel=1  JVM options for the servers.
            * --output-dir --output DIR = leme-bench-verify  Directory for the table and logs.
            """;

    private static final String VERIFY_CALM =
            """
            Saturates three healthy members with puts, beside busy loops and with one member
            far away. Exits with 1 if the leader changes, or a member steps aside, repairs
            itself or exits.
            $ leme bench verify calm --duration 1m --distant leader
            * --duration DURATION = 10m  Length of the load.
            * --busy-loops N = 2  Threads that compete for the processors.
            * --round-trip DURATION = 40ms  Round trip between the distant member and the others.
            * --distant leader|follower = follower  Role of the distant member.
            --flag FLAG  Additional flag for the members; repeatable.
            --output-dir --output DIR = leme-bench-verify  Directory for the logs.
            """;

    private static final String CAMPAIGN =
            """
            Writes verify.html, and exits with 1 after a violation, or without a fault.
            * --seed N  Seed of the first round, incremented for later ones (default: random).
            * --duration DURATION = 60s  Total time under faults, without starts and checks.
            --round DURATION = 60s  Time after which a new cluster is started.
            --bound DURATION = 30s  Time within which a connected quorum must start and serve.
            * --output-dir --output DIR = leme-bench-verify  Directory for the report and logs.
            """;

    private static final String MANUAL =
            """
            Runs the benchmarks behind the tables of measurements.md, and prints Markdown.
            Exits with 1 if one has failed, after running the others.
            $ leme bench manual --etcd ./etcd --tables latency,neighbours > tables.md
            * --tables LIST  Any of latency, saturation, keys, failover, neighbours, stages,
                serial-threads, standby, gateway, control-plane, history (default: all).
            * --etcd PROGRAM = etcd  The etcd to compare with, of version 3.6 or 3.7.
            --kubeconfig FILE  The kube-apiserver of the table `gateway` (default: none).
            --start-with COMMAND  Shell command that runs it and its store in an empty directory.
            --output-dir DIR = leme-bench-manual  Directory for the results of each benchmark.
            """;

    private static final String CERTIFICATES =
            """
            Writes ca.crt, and member.crt and member.key for localhost and 127.0.0.1. They
            are valid for both ports of a member and for clients. Existing files are kept.
            $ leme bench certificates ./pki
            """;

    private static final String STAGES =
            """
            Runs JMH for about ten minutes, from the gateway's decoding of a pod to the
            delivery of its event. Writes time and allocation to stages.txt and stages.json.
            $ leme bench stages --baseline leme-bench-stages/stages.json
            * --baseline FILE  Compare with the stages.json of an earlier run.
            * --stages LIST  Any of decode, update, patch, encode, key-put, key-rest-put,
                key-port, key-members, key-jvm, parse, envelope, log, apply, sweep, match,
                fan-out, cache, deliver (default: all).
            --duration DURATION = 5s  Length of the measurement of each stage. The machines of
                key-port, key-members and key-jvm get 6 times as long.
            --warm-up DURATION = 7s  Unmeasured time before it. The machines get 25 times as long.
            * --output-dir --output DIR = leme-bench-stages  Directory for the results.
            """;

    private static final String JMH =
            """
            Also reports allocation rates. Arguments are passed to JMH: patterns of
            benchmark names, and JMH's options after `--`.
            $ leme bench jmh Range -- -f 3
            """;

    private static final String CEILING =
            """
            Answers put, range and txn without storing anything. Ignores other etcd flags.
            $ leme bench ceiling --listen-client-urls=http://127.0.0.1:2379
            --listen-client-urls URL  The port of this URL is opened on the loopback interface.
            """;

    private static final String SERVERS = JAVA_OPTS + TEMP_DIR;

    public static final CommandSpec BENCH =
            new CommandSpec(
                    "bench",
                    "Run benchmarks and fault-injection tests",
                    "$ leme bench compare --scenarios put:3:256",
                    bench(
                            "put",
                            "Measure puts on a running store",
                            "$ leme bench put --rate 5000 --duration 30s\n" + LOAD),
                    bench("range", "Measure reads on a running store", RANGE + LOAD),
                    bench("watch", "Measure watches on a running store", WATCH + LOAD),
                    bench(
                            "compare",
                            "Compare the store with etcd",
                            ComparisonFlags.COMPARE + SERVERS),
                    bench(
                            "keys",
                            "Time each operation on keys beside etcd",
                            ComparisonFlags.KEYS + SERVERS),
                    bench("cost", "Count the resources used per put", COST + SERVERS),
                    bench("growth", "Test how costs grow with size", GROWTH + SERVERS),
                    bench("archive", "Measure the archive's lag", ARCHIVE + TEMP_DIR),
                    bench("follow", "Measure the lag of a standby", FOLLOW + SERVERS),
                    bench("gateway", "Measure the Kubernetes API", GATEWAY + SERVERS),
                    bench("cluster", "Simulate a large cluster", CLUSTER + SERVERS),
                    bench("overload", "Test overload protection", OVERLOAD + SERVERS),
                    bench("soak", "Test for memory leaks", SOAK + SERVERS),
                    bench("workloads", "Measure rollout times", WORKLOADS + SERVERS),
                    bench("history", "Measure history queries", HISTORY + SERVERS),
                    bench("rig [COMMAND...]", "Run a cluster with real workers", RIG + SERVERS),
                    bench(
                            "control-plane",
                            "Compare control planes on that cluster",
                            CONTROL_PLANE + SERVERS),
                    bench(
                            "verify",
                            "Test the store's consistency under faults",
                            VERIFY_STORE + CAMPAIGN + SERVERS,
                            bench(
                                    "verify gateway",
                                    "Test the gateway's consistency under faults",
                                    VERIFY_GATEWAY + CAMPAIGN + SERVERS),
                            bench(
                                    "verify matrix",
                                    "Measure service under each fault of one member",
                                    VERIFY_MATRIX + TEMP_DIR),
                            bench(
                                    "verify calm",
                                    "Test that load is not taken for a fault",
                                    VERIFY_CALM + SERVERS)),
                    bench("stages", "Measure the stages of put and watch", STAGES + TEMP_DIR),
                    bench("manual", "Measure all tables of the manual", MANUAL + TEMP_DIR),
                    bench("jmh [ARG...]", "Run the microbenchmarks", JMH),
                    bench("ceiling [-FLAG...]", "Run a no-op etcd server", CEILING),
                    bench("certificates DIR", "Create test certificates", CERTIFICATES),
                    bench("train", "", LOAD + TRAIN),
                    bench("train-gateway", "", "--kubeconfig --against FILE  A server to fill."));

    private BenchCommands() {}

    private static CommandSpec bench(
            String usage, String summary, String text, CommandSpec... subcommands) {
        return new CommandSpec("bench " + usage, summary, text, subcommands);
    }
}
