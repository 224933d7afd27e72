package io.leme.store.config;

import io.leme.common.digest.Digests;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.OptionalLong;

/// Settings that must be equal on all members.
///
/// `members` are sorted by id. Durations have etcd's limits: an election timeout is at least five
/// heartbeats and at most 50 s. `knownId` is the id of the cluster if the cluster itself or the
/// data directory has provided it; otherwise it follows from the initial members.
public record ClusterSettings(
        String token,
        List<MemberAddress> members,
        Duration heartbeatInterval,
        Duration electionTimeout,
        int maxTxnOps,
        int maxRequestBytes,
        OptionalLong knownId) {
    public ClusterSettings {
        members = List.copyOf(members);
        if (members.isEmpty()) {
            throw new IllegalArgumentException("a cluster has at least one member");
        }
    }

    /// A member in `--initial-cluster`.
    public record MemberAddress(long id, String name, List<URI> peerUrls) {
        public MemberAddress {
            peerUrls = List.copyOf(peerUrls);
            if (peerUrls.isEmpty()) {
                throw new IllegalArgumentException("a member has at least one peer URL");
            }
        }
    }

    public long clusterId() {
        return knownId.orElseGet(
                () -> BootstrapIds.clusterId(members.stream().map(MemberAddress::id).toList()));
    }

    /// The id of a member that is added at this time, computed as in etcd.
    public long newMemberId(List<String> peerUrls, long unixSeconds) {
        return BootstrapIds.memberId(
                peerUrls.stream().map(URI::create).toList(), token + unixSeconds);
    }

    ClusterSettings knownAs(long clusterId, List<MemberAddress> known) {
        return new ClusterSettings(
                token,
                known,
                heartbeatInterval,
                electionTimeout,
                maxTxnOps,
                maxRequestBytes,
                OptionalLong.of(clusterId));
    }

    /// A fingerprint of 16 hex digits, which is equal on two members if and only if these settings
    /// are.
    public String fingerprint() {
        byte[] digest = Digests.sha256().digest(toString().getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().formatHex(digest, 0, 8);
    }
}
