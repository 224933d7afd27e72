package io.leme.common.cli;

/// The declarations of `leme store`, `leme snapshot` and `leme import`. Names and defaults are
/// those of etcd, etcdctl and etcdutl.
public final class StoreCommands {
    public static final String ARCHIVE =
            """
            # Continuous archive
            * --archive-url --archive URL
                Archive every change to a directory, file:///PATH or s3://BUCKET/PREFIX.
            --archive-retention DURATION = 7d  How far back a restore can go; 0 is no limit.
            --archive-base-interval DURATION = 6h  Time between full copies of the state.
            --archive-key-file FILE  Keys that encrypt the archive.
            """;

    public static final String SOURCE =
            """
            # Following another cluster
            * --follow URLS  Client URLs of an etcd or a Leme, of which to keep an exact copy.
            --follow-cacert FILE  CA certificate that verifies the source.
            --follow-cert FILE  Client certificate for the source.
            --follow-key FILE  Private key of --follow-cert.
            --follow-user NAME[:PASSWORD]  User of the source, with the role root.
            --follow-password TEXT  Password of --follow-user.
            --follow-check-interval DURATION = 15m  Time between comparisons of all keys.
            --follow-accept-any-source  Drop the copy for a source that was wiped or restored.
            """;

    private static final String FORWARDING =
            """
            --follow-forward-writes  Pass writes on to the source instead of refusing them.
            --follow-view  As in 'leme up': copy no users, and read without asking the source.
            """;

    public static final String TESTING =
            """
            # Testing
            * --in-memory  Keep the data in memory instead of --data-dir, and delete it on exit.
            --exit-on-stdin-close  Exit when standard input closes, as when the parent process dies.
            """;

    public static final String ENDPOINTS =
            """
            # Connection to the store (also read from ETCDCTL_ENDPOINTS and so on)
            * --endpoints --endpoint URLS  Client URLs of the store.
            --cacert FILE  CA certificate that verifies the store.
            --cert FILE  Client certificate.
            --key FILE  Private key of the client certificate.
            --user NAME[:PASSWORD]  User of the store.
            --password TEXT  Password of the user (default: prompt for it).
            """;

    private static final String MEMBER =
            """
            Accepts etcd's flags, and like etcd has no TLS or authentication by default.
            Flags override environment variables, such as ETCD_DATA_DIR for --data-dir.
            $ leme store --name a --data-dir ./a.etcd
            $ leme store --config-file etcd.yaml
            # Member
            * --config-file FILE  YAML file with all settings. Other flags are then ignored.
            * --name NAME = default  Human-readable name of this member.
            * --data-dir DIR  Data directory (default: NAME.etcd).
            --wal-dir DIR  Directory of the Raft log (default: in the data directory).
            --version  Print the version and exit.
            # Clients
            * --listen-client-urls URLS = http://localhost:2379  URLs to listen on for clients.
            --listen-client-http-urls URLS
                URLs for HTTP only. The client URLs then serve only gRPC.
            * --advertise-client-urls URLS = http://localhost:2379
                Client URLs published to the cluster.
            --max-txn-ops N = 128  Maximum number of operations in a transaction.
            --max-request-bytes BYTES = 1572864
                Maximum request size. The heap size caps it at 8 to 128 MiB.
            --max-concurrent-streams N = 4294967295  Maximum concurrent calls per connection.
            --grpc-keepalive-min-time DURATION = 5s  Minimum time between pings from a client.
            --grpc-keepalive-interval DURATION = 2h  Idle time after which a client is pinged.
            --grpc-keepalive-timeout DURATION = 20s  Time to wait for the response to a ping.
            --watch-progress-notify-interval DURATION = 10m  Time between progress notifications.
            --enable-grpc-gateway = true  Serve RPCs as JSON under /v3/.
            --socket-reuse-port  Set SO_REUSEPORT on listening sockets.
            --socket-reuse-address  No effect: listening sockets always have SO_REUSEADDR.
            --cors ORIGINS  Other origins from which browsers may send requests; * is all.
            --host-whitelist HOSTS  Hosts allowed in HTTP without TLS (default: this member's).
            # Cluster
            * --listen-peer-urls URLS = http://localhost:2380  URLs to listen on for peers.
            * --initial-advertise-peer-urls URLS = http://localhost:2380  Peer URLs of this member.
            * --initial-cluster NAME=URL,...  Initial members (default: only this one).
            --initial-cluster-state new|existing = new  Create a cluster, or join one.
            --initial-cluster-token TOKEN = etcd-cluster  Token that identifies the cluster.
            --force-new-cluster  Keep the data, and remove all other members from the cluster.
            --bump-revision N  With --force-new-cluster, add N to the revision and compact; 0 does
                neither (default: beyond any that was used).
            --heartbeat-interval MS = 100  Milliseconds between heartbeats.
            --election-timeout MS = 1000  Milliseconds until an election starts.
            --strict-reconfig-check = true  Refuse member changes that would endanger the quorum.
            --max-learners N = 1  Maximum number of learners.
            --odd-voters
                Give new members a vote when they have caught up, and keep the number of voters odd.
            # Discovery
            --discovery-srv DOMAIN  Domain whose SRV records list the initial members.
            --discovery-srv-name SUFFIX  Suffix of the service name in the SRV records.
            --discovery-endpoints URLS  Endpoints of a v3 discovery service.
            --discovery-token TOKEN  Token of the cluster in the discovery service.
            --discovery-cacert FILE  CA certificate that verifies the discovery service.
            --discovery-cert FILE  Client certificate for the discovery service.
            --discovery-key FILE  Private key of --discovery-cert.
            --discovery-user NAME[:PASSWORD]  User of the discovery service.
            --discovery-password TEXT  Password of --discovery-user.
            --discovery-insecure-transport = true  Do not use TLS for endpoints without a scheme.
            --discovery-insecure-skip-tls-verify  Do not verify the service's certificate.
            --discovery-dial-timeout DURATION = 2s  Time to wait for a connection.
            --discovery-request-timeout DURATION = 5s  Time to wait for a response.
            --discovery URL  URL of the cluster in a v2 discovery service.
            --discovery-proxy URL  HTTP proxy for the v2 discovery service.
            # TLS
            * --cert-file FILE  Certificate of the client port.
            * --key-file FILE  Private key of the client port.
            * --trusted-ca-file FILE  CA that verifies client certificates.
            --client-cert-auth  Require client certificates.
            --auto-tls  Generate a certificate for the client port.
            --client-crl-file FILE  Revocation list for client certificates.
            --client-cert-allowed-cn NAMES  Allowed common names of client certificates.
            --client-cert-allowed-hostname HOSTS  Allowed host names of client certificates.
            --peer-cert-file FILE  Certificate of the peer port.
            --peer-key-file FILE  Private key of the peer port.
            --peer-client-cert-file FILE
                Certificate for connections to peers (default: --peer-cert-file).
            --peer-client-key-file FILE  Private key for connections to peers.
            --peer-trusted-ca-file FILE  CA that verifies peer certificates.
            --peer-client-cert-auth  Require peer certificates.
            --peer-auto-tls  Generate a certificate for the peer port, and do not verify peers.
            --peer-crl-file FILE  Revocation list for peer certificates.
            --peer-cert-allowed-cn NAMES  Allowed common names of peer certificates.
            --peer-cert-allowed-hostname HOSTS  Allowed host names of peer certificates.
            --self-signed-cert-validity YEARS = 1  Lifetime of generated certificates.
            --cipher-suites NAMES  TLS 1.2 cipher suites, separated by commas.
            --tls-min-version VERSION = TLS1.2  Minimum TLS version: TLS1.2 or TLS1.3.
            --tls-max-version VERSION  Maximum TLS version: TLS1.2 or TLS1.3.
            # Authentication
            --auth-token TYPE = simple
                'simple', or 'jwt,pub-key=FILE,priv-key=FILE,sign-method=RS256,ttl=5m'.
            --auth-token-ttl SECONDS = 300  Time until an unused token expires.
            --bcrypt-cost N = 10  Cost of password hashes, 4 to 31.
            --writer-identity NAME  Common name of the only client certificate that may write.
            --operator-identity NAME
                Common name that may save snapshots, defragment and change members, but not write.
            # Storage
            --snapshot-count N = 10000  Log entries between flushes of the state.
            --snapshot-catchup-entries N = 5000  Log entries kept for members that fall behind.
            --unsafe-no-fsync  Acknowledge writes before they are on disk. For tests only.
            --quota-backend-bytes BYTES = 0  Maximum size of the state; 0 is no limit.
            --auto-disarm  Disarm the NOSPACE alarm when space is available again.
            --max-storage-format N = 0  Highest storage format to upgrade to; 0 is the latest.
            --auto-compaction-mode periodic|revision = periodic  Compact by age or by revision.
            --auto-compaction-retention AMOUNT = 0
                History to keep: hours, a duration or revisions; 0 keeps all.
            --scrub-interval DURATION = 15s
                Pause between checks of all files for damage; 0 disables them.
            --max-repairs N = 3  Repairs of damaged files within a day; 0 disables them.
            --initial-corrupt-check  Do not start if the keys differ from another member's.
            --corrupt-check-time DURATION = 6h  Time between corruption checks; 0 disables them.
            --compact-hash-check-enabled  Check for corruption after compactions.
            --compact-hash-check-time DURATION = 1m  Time between checks after compactions.
            --feature-gates NAME=BOOLEAN,...
                InitialCorruptCheck and CompactHashCheck. Other gates are ignored.
            # Logging, metrics and tracing
            --log-level LEVEL = info
                debug, info, warn or error; dpanic, panic and fatal mean error.
            --log-format console|json = console  Log format.
            --log-outputs TARGETS = default  stderr, stdout, systemd/journal, or files.
            --enable-log-rotation  Rotate the log files.
            --log-rotation-config-json JSON = {"maxsize": 100, "maxage": 0, "maxbackups": 0, \
            "localtime": false, "compress": false}
                File size in megabytes, and age in days and number of backups; 0 keeps all.
            --warning-unary-request-duration DURATION = 300ms  Log calls that take longer.
            --listen-metrics-urls URLS  URLs to listen on for metrics and health checks.
            --metrics basic|extensive = basic  Level of detail; extensive adds call latencies.
            --enable-distributed-tracing  Send traces to a collector, as OTLP over gRPC.
            --distributed-tracing-address HOST:PORT = localhost:4317  Address of the collector.
            --distributed-tracing-service-name NAME = etcd  Service name in traces.
            --distributed-tracing-instance-id ID  ID of this member in traces.
            --distributed-tracing-sampling-rate N = 0
                Sampled calls per million. Calls that a client traces are always sent.
            """;

    public static final CommandSpec STORE =
            new CommandSpec(
                    "store",
                    "Start a member of an etcd-compatible store",
                    MEMBER + ARCHIVE + SOURCE + FORWARDING + TESTING);

    private static final String OUTPUT =
            """
            -o --output -w --write-out text|json = text  Output format.
            """;

    private static final String BACKUP =
            """
            * --archive-url --archive URL
                Read an archive instead of FILE: a directory or s3://BUCKET/PREFIX.
            * --archive-key-file FILE  Keys that decrypt the archive.
            --timeline NAME  Timeline of the archive, as listed by verify.
            --temp-dir DIR  Directory for temporary copies of the state.
            """;

    private static final String NEW_MEMBER =
            """
            --skip-hash-check  Accept a file without a checksum, such as member/snap/db.
            # The new member
            * --name NAME = default  Name of the member.
            * --data-dir DIR  Data directory to create (default: NAME.etcd).
            * --initial-cluster NAME=URL,...  Members of the new cluster.
            --initial-cluster-token TOKEN  Token that identifies the new cluster.
            * --initial-advertise-peer-urls URLS  Peer URLs of the member.
            * --up-data-dir DIR  Create the store for 'leme up --data-dir DIR' instead.
            --max-storage-format N  Highest format to convert etcd's data to; 0 is the latest.
            """;

    private static final String PREFIX =
            """
            # Restoring into a running store
            * --prefix PREFIX  Write the keys with this prefix into a running store.
            --delete-newer  Also delete keys that are not in the backup.
            --regrant-leases  Grant expired leases again, to restore their keys.
            * -y --yes  Do not ask for confirmation.
            """;

    private static final CommandSpec SAVE =
            new CommandSpec(
                    "snapshot save FILE",
                    "Save a snapshot of a running store",
                    """
                    Uses the first endpoint that responds, and replaces an existing FILE.
                    $ leme snapshot save backup.db --endpoints 127.0.0.1:2379
                    """
                            + ENDPOINTS.replace("* ", ""));

    private static final CommandSpec STATUS =
            new CommandSpec(
                    "snapshot status FILE",
                    "Print the hash, revision, key count and size of a snapshot",
                    "$ leme snapshot status backup.db -o json\n" + OUTPUT);

    private static final CommandSpec RESTORE =
            new CommandSpec(
                    "snapshot restore [FILE]",
                    "Restore a snapshot or an archive",
                    """
                    Creates the data directory for a member of a new cluster, or with --prefix
                    writes keys into a running store.
                    $ leme snapshot restore backup.db --data-dir restored.etcd
                    $ leme snapshot restore --archive-url s3://backups/prod --at 14:05
                    $ leme snapshot restore backup.db --prefix /app/ --endpoints 127.0.0.1:2379
                    * --at TIME  Time to restore from the archive, such as 14:05, 'yesterday 14:05',
                        10m or RFC 3339 (default: the latest).
                    --at-revision N  Revision to restore from the archive.
                    --bump-revision N  Add N to the revision; 0 keeps revision and history (default:
                        beyond any that was used).
                    --mark-compacted  Drop the history, so that watchers start over (default: with
                        any bump).
                    --rehearsal  With --up-data-dir: make a copy that serves only on loopback,
                        beside the running cluster.
                    """
                            + BACKUP
                            + NEW_MEMBER
                            + PREFIX
                            + ENDPOINTS);

    private static final CommandSpec VERIFY =
            new CommandSpec(
                    "snapshot verify [FILE]",
                    "Check the integrity of a snapshot or an archive",
                    """
                    Prints what can be restored. Exits with 1 if data is damaged or missing.
                    $ leme snapshot verify --archive-url s3://backups/prod
                    """
                            + BACKUP);

    private static final CommandSpec LOG =
            new CommandSpec(
                    "snapshot log DIR",
                    "Print the entries of a member's Raft log",
                    """
                    DIR is the member's --data-dir or --wal-dir. It is only read, so the member may
                    be running. The output includes keys and values, but no passwords.
                    $ leme snapshot log default.etcd --first-index 100
                    --first-index N = 0  First entry to print.
                    --last-index N  Last entry to print.
                    """
                            + OUTPUT);

    public static final CommandSpec SNAPSHOT =
            new CommandSpec(
                    "snapshot",
                    "Save, inspect or restore a snapshot or an archive",
                    "$ leme snapshot save backup.db",
                    SAVE,
                    STATUS,
                    RESTORE,
                    VERIFY,
                    LOG);

    private static final CommandSpec ETCD_SNAPSHOT =
            new CommandSpec(
                    "import etcd-snapshot FILE",
                    "Create a member's data directory from an etcd snapshot",
                    """
                    Imports keys with their revisions, history and leases, and users and roles.
                    $ leme import etcd-snapshot etcd.db --data-dir imported.etcd
                    """
                            + NEW_MEMBER);

    public static final CommandSpec IMPORT =
            new CommandSpec(
                    "import",
                    "Create a cluster from etcd's data",
                    "$ leme import etcd-snapshot etcd.db",
                    ETCD_SNAPSHOT);

    public static final CommandSpec PROMOTE =
            new CommandSpec(
                    "promote",
                    "Make a standby take over from its source",
                    """
                    Holds writes, fences the source, and continues at the same revision. Shows
                    the plan and asks for confirmation. It is safe to interrupt and to repeat.
                    $ leme promote --endpoints 10.0.1.1:2379,10.0.1.2:2379 --dry-run
                    $ leme promote --endpoints 10.0.1.1:2379,10.0.1.2:2379
                    * --dry-run  Run the checks and show the plan, but change nothing.
                    * -y --yes  Do not ask for confirmation.
                    * --abort  Cancel an unfinished promotion, and remove its fence.
                    * --force  Take over from a lost source. Its latest writes may be missing.
                    --bump-revision N  With --force, add N to the revision (default: beyond any that
                        was used).
                    --allow-two-writers  With --force, go on though another cluster may run.
                    * --accept-source  Do not promote: drop the copy for what the source has now.
                    """
                            + ENDPOINTS);

    private StoreCommands() {}
}
