package io.leme.store.config;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/// Parses the flags for the initial members, and for what all members have in common.
///
/// @param firstStart false if the data directory has the identity of the member, so that the flags
///   for it need not be valid, as in etcd
record ClusterFlags(FlagValues values, String name, boolean firstStart) {
    private static final int LONGEST_ELECTION_TIMEOUT_MS = 50_000;

    /// Leaves room for the overhead of a message, whose size has to fit an int.
    private static final int MOST_REQUEST_BYTES = Integer.MAX_VALUE - (1 << 20);

    /// etcd treats this value of `--initial-cluster` as none, whatever the name of the member is.
    private static final String DEFAULT_CLUSTER = "default=http://localhost:2380";

    /// The peer URLs of the initial members by their names. Without `--initial-cluster`, the
    /// cluster has this member only, until others are discovered.
    Map<String, List<URI>> members() {
        Optional<String> given =
                values.given("--initial-cluster")
                        .filter(text -> !text.equals(DEFAULT_CLUSTER))
                        .filter(text -> !FlagValues.words(text).isEmpty());
        long kinds = DiscoveryFlags.KINDS.stream().flatMap(f -> values.given(f).stream()).count();
        if (firstStart && kinds + (given.isPresent() ? 1 : 0) > 1) {
            values.problem(
                    "multiple discovery or bootstrap flags are set: choose one of"
                            + " --initial-cluster, --discovery, --discovery-endpoints and"
                            + " --discovery-srv");
        }
        if (given.isEmpty()) {
            return Map.of(name, advertised());
        }
        List<String> faults = new ArrayList<>();
        Map<String, List<URI>> members = UrlFlags.members(given.get(), faults::add);
        if (firstStart) {
            faults.forEach(fault -> values.problem("--initial-cluster: " + fault));
            return members;
        }
        faults.forEach(fault -> values.warn("--initial-cluster has no effect: " + fault));
        return faults.isEmpty() ? members : Map.of(name, advertised());
    }

    /// The peer URLs by which the cluster knows this member. Those of `--initial-cluster` may
    /// differ from the advertised ones where etcd allows it: if they name the same addresses, if
    /// the member joins a running cluster, or if it listens on all addresses and advertises none.
    List<URI> ownUrls(Map<String, List<URI>> members) {
        List<URI> advertised = advertised();
        List<URI> listed = members.get(name);
        if (listed == null) {
            if (firstStart) {
                values.problem(
                        "couldn't find local name \"%s\" in the initial cluster configuration"
                                .formatted(name));
            }
            return advertised;
        }
        if (listed.containsAll(advertised) && advertised.containsAll(listed)) {
            return advertised;
        }
        if (advertisesNone()
                || (firstStart && (isExisting() || SocketUrl.areSameSockets(listed, advertised)))) {
            return listed;
        }
        if (firstStart) {
            values.problem(
                    "--initial-cluster has %s=%s but --initial-advertise-peer-urls is %s"
                            .formatted(name, listed, advertised));
        }
        return advertised;
    }

    private boolean advertisesNone() {
        return values.text("--initial-advertise-peer-urls")
                        .equals(values.defaultOf("--initial-advertise-peer-urls"))
                && values.text("--listen-peer-urls").contains("//0.0.0.0:");
    }

    private List<URI> advertised() {
        return new UrlFlags(values).list("--initial-advertise-peer-urls");
    }

    boolean isExisting() {
        String state = values.text("--initial-cluster-state");
        if (!state.equals("new") && !state.equals("existing")) {
            values.problem("--initial-cluster-state", "is neither 'new' nor 'existing'");
        }
        return state.equals("existing");
    }

    /// Empty if the members are unusable, which has been reported as a problem.
    Optional<ClusterSettings> settings(Map<String, List<URI>> members, String token) {
        int heartbeat = values.positive("--heartbeat-interval");
        int election = values.positive("--election-timeout");
        checkTiming(heartbeat, election);
        int maxTxnOps = values.natural("--max-txn-ops");
        int maxRequestBytes = values.naturalOrDefault("--max-request-bytes");
        if (members.isEmpty() || members.containsValue(List.of())) {
            return Optional.empty();
        }
        return Optional.of(
                new ClusterSettings(
                        token,
                        BootstrapIds.members(members, token),
                        Duration.ofMillis(heartbeat),
                        Duration.ofMillis(election),
                        maxTxnOps,
                        Math.min(maxRequestBytes, MOST_REQUEST_BYTES),
                        OptionalLong.empty()));
    }

    private void checkTiming(int heartbeat, int election) {
        if (election > LONGEST_ELECTION_TIMEOUT_MS) {
            values.problem(
                    "--election-timeout[%dms] is too long, and should be set less than %dms"
                            .formatted(election, LONGEST_ELECTION_TIMEOUT_MS));
        }
        if (election < 5L * heartbeat) {
            values.problem(
                    ("--election-timeout[%dms] should be at least as 5 times as"
                                    + " --heartbeat-interval[%dms]")
                            .formatted(election, heartbeat));
        }
    }
}
