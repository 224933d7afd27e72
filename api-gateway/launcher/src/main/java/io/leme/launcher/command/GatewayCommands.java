package io.leme.launcher.command;

import io.leme.common.cli.CommandSpec;
import io.leme.common.cli.StoreCommands;

/// The declarations of `leme up`, `leme env` and `leme gateway`. A flag that kube-apiserver also
/// has keeps its name.
public final class GatewayCommands {
    private static final String SHARED =
            """
            # API server
            * --secure-port --gateway-port --port PORT = 6443  Port of the Kubernetes API.
            * --token-auth-file FILE  Bearer tokens, one per line: token,user,uid,"group1,group2".
            --etcd-prefix PREFIX = /registry  Prefix of all keys in the store.
            --controllers NAMES = *  Built-in controllers to run, by kube-controller-manager's
                names; * is all, and -NAME excludes one, as in '*,-scheduler'.
            --read-only  Refuse all writes, and never modify the store.
            --enable-aggregator-routing
                Call webhooks and aggregated API servers at their endpoints, not their cluster IPs.
            --resolve-services-by-dns  Resolve their services by this machine's DNS first. Do not
                use inside another cluster.
            --encryption-provider-config FILE  EncryptionConfiguration for encryption at rest.
            --encryption-provider-config-automatic-reload  Reload that file when it changes.
            # Kubernetes version and features
            --emulated-version VERSION
                Kubernetes release to serve, from 1.35 to 1.37 (default: the newest).
            --min-compatibility-version VERSION
                Oldest release that the cluster can roll back to (default: the previous one).
            --feature-gates NAME=BOOLEAN,...  Feature gates. An unsupported change is an error.
            --runtime-config GROUP/VERSION[/RESOURCE]=BOOLEAN,...
                Built-in APIs to enable or disable. Only stable versions can be enabled.
            --emulation-forward-compatible
                In an emulated release, also serve newer versions of the enabled APIs.
            --runtime-config-emulation-forward-compatible
                Fail if --runtime-config names a version that has more resources in a later release.
            # Audit
            --audit-policy-file FILE
                Audit policy (default: who uses Secrets, changes access or deletes objects).
            --audit-log-path FILE  Audit log; - is standard output (default of 'leme up' without a
                webhook: audit.log in the data directory, as 6 files of 20 MB).
            --audit-log-format json|legacy = json  Format of the audit log.
            --audit-log-maxsize MB = 100  Size at which the log is rotated; 0 disables rotation.
            --audit-log-maxbackup N = 100  Number of rotated logs to keep; 0 keeps all.
            --audit-log-maxage DAYS = 366  Maximum age of rotated logs; 0 is no limit.
            --audit-log-compress  Compress rotated logs.
            --audit-log-version VERSION = audit.k8s.io/v1  API version of the events.
            --audit-log-mode batch|blocking|blocking-strict = blocking  How events are sent.
            --audit-log-batch-buffer-size N = 10000  Maximum number of buffered events.
            --audit-log-batch-max-size N = 1  Maximum number of events in a batch.
            --audit-log-batch-max-wait DURATION = 0s  Time to wait for a batch to fill.
            --audit-log-batch-throttle-enable  Limit the rate of batches.
            --audit-log-batch-throttle-qps N = 0  Maximum batches per second.
            --audit-log-batch-throttle-burst N = 0  Maximum burst of batches.
            --audit-log-truncate-enabled  Limit the size of events and batches.
            --audit-log-truncate-max-event-size BYTES = 102400  Drop the bodies of larger events.
            --audit-log-truncate-max-batch-size BYTES = 10485760  Split larger batches.
            --audit-webhook-config-file FILE  Kubeconfig of the audit webhook.
            --audit-webhook-initial-backoff --audit-webhook-batch-initial-backoff DURATION = 10s
                Delay before the first retry.
            --audit-webhook-version VERSION = audit.k8s.io/v1  API version of the events.
            --audit-webhook-mode batch|blocking|blocking-strict = batch  How events are sent.
            --audit-webhook-batch-buffer-size N = 10000  Maximum number of buffered events.
            --audit-webhook-batch-max-size N = 400  Maximum number of events in a batch.
            --audit-webhook-batch-max-wait DURATION = 30s  Time to wait for a batch to fill.
            --audit-webhook-batch-throttle-enable = true  Limit the rate of batches.
            --audit-webhook-batch-throttle-qps N = 10  Maximum batches per second.
            --audit-webhook-batch-throttle-burst N = 15  Maximum burst of batches.
            --audit-webhook-truncate-enabled  Limit the size of events and batches.
            --audit-webhook-truncate-max-event-size BYTES = 102400
                Drop the bodies of larger events.
            --audit-webhook-truncate-max-batch-size BYTES = 10485760  Split larger batches.
            """;

    private static final String OF_UP =
            """
            The first start creates certificates and a kubeconfig in the data directory.
            Port 0 selects a free port. Flags of 'leme gateway' and 'leme store' work too.
            $ leme up
            $ leme up --members 3
            $ leme up --join https://10.0.0.1:6443 --token-file token
            $ leme up --in-memory --nodes 3
            $ leme up --workers
            $ leme up --from s3://backups/prod --at 14:05
            $ leme up --follow https://10.0.0.1:2379 --follow-cacert ca.crt
            * --data-dir DIR  Directory for all data (default: ./leme-data).
            * --config FILE  YAML file with flags, such as 'event-ttl: 2h'. What is removed
                from it ends.
            * --bind-address --listen HOST = 127.0.0.1  Address to listen on; 0.0.0.0 for all.
            * --client-port PORT = 2379  Port of the store for etcd clients.
            --peer-port PORT = 2380  Port of the store for peers.
            --console = true  Serve the web console.
            --history-retention DURATION,SIZE  Object history to keep; 0 is none (default:
                24h,1GiB; in memory 1h,64MiB; for a backup 1GiB).
                With --follow, only a time.
            --encrypt-secrets
                Generate a key in the data directory, and encrypt secrets with it for good (default:
                in a new, empty cluster; false founds one without a key).
            --max-storage-format N = 0  Highest storage format, so that an earlier release can open
                the data; 0 is the latest.
            --listen-metrics-urls URLS  Further URLs that serve the store's metrics and health.
            # Replication
            * --members N = 1  Run 3 or 5 member processes here, to see and test failover.
            * --join URL  Join the cluster of this gateway, with its settings and keys. 'leme member
                invite' prints this flag and --token.
            --token TOKEN  Invitation for --join. Later starts need neither.
            --token-file FILE  File with that token, or - for standard input. Unlike --token, it
                is not in the list of processes.
            --name NAME  Name of this member (default: leme; with --join, the host name).
            --advertise-address IP  Address at which other machines and pods reach this one
                (default: --bind-address, or that of the default route).
            --tls-san NAMES  Further names and addresses for the certificate, as of a load balancer.
            --own-tls-san NAMES  The same for this machine alone, as --tls-san is after a join.
            --moved  Give this member the new --bind-address, or another --peer-port.
            --moved-peers NAME=ADDRESS,...  With --moved, the new addresses of other machines.
            --force-new-cluster  After a majority of the machines is lost for good, go on with this
                one alone. Writes that never reached it are lost.
            --bump-revision N  With --force-new-cluster, add N to the revision and compact; 0 does
                neither (default: beyond any that was used).
            --local-settings  For this start, ignore the settings of 'leme settings'.
            --accept-older-keys  Start although the data was last served with newer CAs or
                encryption keys than this directory has.
            # Own certificates
            --tls-cert-file FILE  Certificate for the clients that ask for one of its DNS names.
                All others, such as pods and machines, get the generated one.
            --client-ca-file FILE  CAs that verify client certificates, beside the generated ones.
            --service-account-key-file FILE  Keys that verify tokens, beside the generated one.
            # Real nodes (experimental)
            * --workers  Also run controllers and a scheduler, install kube-proxy and CoreDNS, and
                print a 'kubeadm join' command. The Kubernetes API then listens on all addresses
                unless --bind-address is given, and --enable-aggregator-routing is on.
            --control-plane-endpoint HOST[:PORT]  Load balancer through which nodes reach the
                machines of the control plane (default port: --secure-port).
            --cluster-cidr CIDR = 240.0.0.0/11  Pod network, of which each real or simulated node
                gets a /24. If empty, nodes get no range. With --workers, 10.244.0.0/16.
            --image-repository REPOSITORY  Source of the add-ons' images (default: kubeadm's).
            --token-ttl DURATION = 24h  Lifetime of the token in the printed command.
            --disable-force-detach-on-timeout  Leave a mounted volume on a failed node until the
                node has the taint node.kubernetes.io/out-of-service.
            --allow-privileged = true  Allow privileged containers, which kube-proxy needs.
            # Simulation (all but --simulation-api require --nodes)
            * --nodes N  Also run controllers, a scheduler and N simulated nodes.
            --pod-start-delay DURATION = 0s  Time that the containers of a pod take to start.
            --time-scale FACTOR = 1
                Speed up time while the cluster only waits, as for cron jobs, TTLs and backoffs.
            --strict-simulation  Do not emulate the work of containers, such as writing a Secret or
                serving a webhook.
            --proxy  Serve node ports and load balancers on the loopback interface.
            --proxy-annotated  Like --proxy, but on free ports, and only for Services annotated with
                simulation.leme.io/listen=true.
            --simulation-api  Serve the API group simulation.leme.io, which injects faults, and
                saves and resets the cluster. Implied by --nodes.
            # Serving a backup (no controller runs without --controllers or --nodes)
            * --from BACKUP  Serve a copy of a snapshot or an archive. The copy is in memory unless
                --data-dir is given.
            --at TIME
                Time to restore from that archive, such as 14:05 or 10m (default: the latest).
            --from-key-file FILE  Keys that decrypt that archive.
            --timeline --from-timeline NAME  Timeline of that archive.
            --call-servers  Call the webhooks, aggregated API servers and kubelets in the backup.
            """;

    private static final String OF_GATEWAY =
            """
            The store may be Leme or etcd. Accepts kube-apiserver's flags; those that are
            not supported are ignored or refused with a reason.
            $ leme gateway --endpoints http://127.0.0.1:2379
            # Store
            * --etcd-servers --endpoints --store-endpoints URLS
                Client URLs of the store. Required. Same as --endpoints.
            * --etcd-cafile --cacert --store-ca FILE
                CA that verifies the store (default: the system's). Same as --cacert.
            * --etcd-certfile --cert --store-cert FILE
                Client certificate for the store. Same as --cert.
            * --etcd-keyfile --key --store-key FILE  Key of --etcd-certfile. Same as --key.
            --etcd-servers-overrides GROUP/RESOURCE#URL[;URL...],...
                Separate stores for some resources, such as /events#https://HOST:PORT.
            --storage-media-type TYPE = application/json
                Format in which built-in kinds are written; or application/vnd.kubernetes.protobuf.
            --event-ttl DURATION = 1h  Lifetime of an event after its last change; 0s is no limit.
            --lease-reuse-duration-seconds SECONDS = 60  Time in which new events share one lease.
            --etcd-compaction-interval DURATION = 5m  Time between compactions; 0s disables them.
            --watch-cache = true  Keep small kinds in memory; false treats all kinds as large.
            * --history-retention DURATION,SIZE = 0
                Object history to keep, such as 7d, 1GiB or both; 0 is none.
            # Serving
            * --data-dir DIR  Directory for generated keys, the kubeconfig and the index (default:
                --cert-dir, or ./leme-gateway-data).
            * --bind-address --listen IP  Address to listen on (default: 127.0.0.1, or all if
                --advertise-address is not a loopback address).
            --advertise-address IP
                Address at which pods and nodes reach the gateway (default: from --bind-address).
            --advertise-port PORT = 0  Port advertised to pods, as in k3s; 0 is --secure-port.
            --external-hostname HOST[:PORT]
                Host in discovery and in the JWKS URL (default: --advertise-address).
            --http2-max-streams-per-connection N = 0
                Concurrent requests per connection, besides watchers and waiters of keys; 0 is 250.
            --disable-http2-serving  Serve only HTTP/1.1.
            --goaway-chance FRACTION = 0
                Probability, up to 0.02, that an HTTP/2 client is told to reconnect after a request.
            --permit-port-sharing  Let other processes listen on the port (SO_REUSEPORT).
            --permit-address-sharing  Bind with SO_REUSEADDR, which is always set on Linux.
            * --console  Serve the web console at /console/.
            --cors-allowed-origins REGEX,...  Allowed CORS origins, such as //example\\.com(:|$).
            --strict-transport-security-directives DIRECTIVES
                HSTS directives: max-age=SECONDS, includeSubDomains, preload.
            --logging-format text|json = text  Log format.
            -v --v N = 0  Log verbosity; 4 or more enables debug messages.
            # TLS
            * --tls-cert-file FILE  Server certificate (default: from --cert-dir, or generated).
            * --tls-private-key-file FILE  Private key of --tls-cert-file.
            --cert-dir DIR  Directory of apiserver.crt and apiserver.key, which are generated if
                missing. Ignored with --tls-cert-file.
            --tls-min-version VERSION = VersionTLS12  VersionTLS12 or VersionTLS13.
            --tls-cipher-suites NAMES
                TLS 1.2 cipher suites, by Go's names (default: ECDHE with AES-GCM or ChaCha20).
            --tls-curve-preferences IDS  Key exchanges: 4588 (X25519MLKEM768), 29 (X25519), 23
                (P-256), 24 (P-384), 25 (P-521).
            --tls-san NAMES  More DNS names or IP addresses for the generated certificate, such as
                a load balancer's. May be repeated.
            --tls-sni-cert-key CERT,KEY[:NAME,...]
                Certificate for the given server names, or else for its own. May be repeated.
            # Limits and shutdown
            --request-timeout DURATION = 1m0s  Timeout of requests other than watches and streams.
            --min-request-timeout SECONDS = 1800
                A watch without a timeout ends after one to two times this period.
            --max-requests-inflight N = 400  Maximum concurrent read requests.
            --max-mutating-requests-inflight N = 200  Maximum concurrent write requests.
            --enable-priority-and-fairness = true  Divide the sum of both limits among priority
                levels. If false, each applies separately, and 0 is no limit.
            --livez-grace-period DURATION = 0s
                Time after the start in which /livez/informer-sync passes in any case.
            --shutdown-delay-duration DURATION = 0s
                Time to keep serving after SIGTERM, while /readyz fails.
            --shutdown-send-retry-after  After that delay, respond with 429 instead of 503.
            --shutdown-watch-termination-grace-period DURATION = 0s
                Period over which watches are closed during shutdown.
            # Services
            --service-cluster-ip-range CIDR[,CIDR] = 10.96.0.0/16
                Range of cluster IPs, or one for each IP family, with the default family first.
            --service-node-port-range FIRST-LAST = 30000-32767  Range of node ports.
            --kubernetes-service-node-port PORT = 0  Node port of the kubernetes service; 0 is none.
            --endpoint-reconciler-type lease|master-count|none = lease
                How the endpoints of the kubernetes service are maintained.
            --apiserver-count N = 1  Number of API servers, for master-count.
            # Admission
            --enable-admission-plugins NAMES  Plugins to enable in addition to the default ones.
            --disable-admission-plugins NAMES  Plugins to disable.
            --admission-control-config-file FILE  AdmissionConfiguration with plugin settings.
            --allow-privileged  Allow privileged containers.
            --default-not-ready-toleration-seconds SECONDS = 300
                How long pods tolerate a node that is not ready, unless they set a toleration.
            --default-unreachable-toleration-seconds SECONDS = 300
                How long pods tolerate an unreachable node, unless they set a toleration.
            # Authentication
            * --client-ca-file FILE  CA that verifies client certificates (default: generated).
            --anonymous-auth  Treat requests without credentials as system:anonymous; false refuses
                them (default: they may read only health and version).
            --enable-bootstrap-token-auth  Accept bootstrap tokens from secrets in kube-system.
            --authentication-config FILE  AuthenticationConfiguration; replaces the --oidc flags.
            --authentication-token-webhook-config-file FILE  Kubeconfig of a token review webhook.
            --authentication-token-webhook-version v1|v1beta1 = v1beta1  Version of TokenReview.
            --authentication-token-webhook-cache-ttl DURATION = 2m  Time to cache token reviews.
            --oidc-issuer-url URL  HTTPS URL of the OpenID Connect issuer.
            --oidc-client-id ID  Required audience of ID tokens.
            --oidc-ca-file FILE  CA that verifies the issuer (default: the system's).
            --oidc-username-claim CLAIM = sub  Claim with the user name.
            --oidc-username-prefix TEXT
                Prefix of user names; - is none (default: ISSUER#, or none for the email claim).
            --oidc-groups-claim CLAIM  Claim with the user's groups.
            --oidc-groups-prefix TEXT  Prefix of group names.
            --oidc-required-claim CLAIM=VALUE,...  Claims that ID tokens must have. May be repeated.
            --oidc-signing-algs NAMES = RS256  Allowed signature algorithms of ID tokens.
            # Service account tokens
            --service-account-issuer NAME  Token issuer (default:
                https://kubernetes.default.svc.cluster.local). If repeated, the first issues tokens
                and all are accepted.
            --service-account-jwks-uri URL  Published URL of the public keys (default: the gateway).
            --service-account-signing-key-file FILE  Key that signs tokens (default: generated).
            --service-account-key-file FILE
                Keys or certificates that verify tokens. May be repeated.
            --api-audiences NAMES  Token audiences of this API (default: the issuers).
            --service-account-max-token-expiration DURATION = 0s
                Maximum lifetime of new tokens, at least 1h; 0s is no limit.
            --service-account-extend-token-expiration = true
                Keep tokens mounted into pods valid for a year, for programs that read them once.
            --service-account-lookup = true  Accept a legacy token only while its secret holds it.
            # Authorization
            --authorization-mode MODES = Node,RBAC
                Ordered list of RBAC, Node, Webhook, AlwaysAllow and AlwaysDeny.
            --authorization-webhook-config-file FILE  Kubeconfig of the authorization webhook.
            --authorization-webhook-version v1|v1beta1 = v1beta1  Version of SubjectAccessReview.
            --authorization-webhook-cache-authorized-ttl DURATION = 5m  Time to cache approvals.
            --authorization-webhook-cache-unauthorized-ttl DURATION = 30s  Time to cache refusals.
            --authorization-config FILE
                AuthorizationConfiguration; replaces the other --authorization flags.
            --max-rule-age DURATION = 10s  How long cached roles and policies are used without
                confirmation from the store, at least 1s; 0s is no limit.
            # Front proxies and aggregated API servers
            --proxy-client-cert-file FILE
                Client certificate for aggregated API servers (default: generated).
            --proxy-client-key-file FILE  Private key of --proxy-client-cert-file.
            --requestheader-client-ca-file FILE  CA of that certificate and of front proxies.
            --requestheader-allowed-names NAMES  Allowed common names of proxies (default: all).
            --requestheader-username-headers NAMES
                Headers with the user name, such as X-Remote-User (default: no proxy is trusted).
            --requestheader-uid-headers NAMES  Headers with the UID; must include X-Remote-Uid.
            --requestheader-group-headers NAMES  Headers with groups, such as X-Remote-Group.
            --requestheader-extra-headers-prefix PREFIXES
                Prefixes of headers with extra user attributes, such as X-Remote-Extra-.
            # Kubelets
            --kubelet-client-certificate FILE  Client certificate for kubelets.
            --kubelet-client-key FILE  Private key of --kubelet-client-certificate.
            --kubelet-certificate-authority FILE  CA that verifies kubelets (default: not verified).
            --kubelet-preferred-address-types TYPES = \
            Hostname,InternalDNS,InternalIP,ExternalDNS,ExternalIP  Node address types, in order.
            --kubelet-timeout DURATION = 5s  Timeout for connecting to a kubelet.
            --egress-selector-config-file FILE  Proxies, such as Konnectivity, for connections
                to kubelets, webhooks and aggregated API servers.
            """;

    public static final CommandSpec GATEWAY =
            new CommandSpec(
                    "gateway",
                    "Start a Kubernetes API server on an external store",
                    OF_GATEWAY + SHARED);

    public static final CommandSpec UP =
            new CommandSpec(
                    "up",
                    "Start a store and a Kubernetes API server in one process",
                    UpFlags.after(
                            OF_UP
                                    + StoreCommands.SOURCE
                                    + StoreCommands.TESTING
                                    + StoreCommands.ARCHIVE
                                    + SHARED,
                            GATEWAY));

    public static final CommandSpec ENV =
            new CommandSpec(
                    "env",
                    "Print shell variables for connecting to 'leme up'",
                    """
                    Sets KUBECONFIG for kubectl, ETCDCTL_* for etcdctl, and two variables for curl.
                    $ eval "$(leme env)"
                    $ curl -K "$LEME_CURL" "$LEME_URL/version"
                    $ eval "$(leme env --keys -n shop)"
                    --keys  Point ETCDCTL_* at the keys of a namespace, instead of the store.
                    -n --namespace NAME = default  With --keys, the namespace.
                    --data-dir DIR  Data directory of 'leme up' (default: ./leme-data).
                    """);

    private GatewayCommands() {}
}
