package io.leme.store.config;

import io.leme.common.digest.Digests;
import io.leme.store.config.ClusterSettings.MemberAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/// Computes the ids of the cluster and its initial members as etcd does, so that the same flags
/// result in the same ids.
final class BootstrapIds {
    private BootstrapIds() {}

    /// Members with their ids, sorted by them.
    static List<MemberAddress> members(Map<String, List<URI>> peerUrlsByName, String token) {
        return peerUrlsByName.entrySet().stream()
                .map(entry ->
                        new MemberAddress(
                                memberId(entry.getValue(), token),
                                entry.getKey(),
                                entry.getValue()))
                .sorted(Comparator.comparing(MemberAddress::id, Long::compareUnsigned))
                .toList();
    }

    /// The first eight bytes of SHA-1 over the sorted peer URLs and the cluster token.
    static long memberId(List<URI> peerUrls, String token) {
        StringBuilder text = new StringBuilder();
        peerUrls.stream().map(URI::toString).sorted().forEach(text::append);
        return firstBytesOfSha1(text.append(token).toString().getBytes(StandardCharsets.UTF_8));
    }

    /// The first eight bytes of SHA-1 over the member ids in unsigned order.
    static long clusterId(List<Long> memberIds) {
        ByteBuffer ids = ByteBuffer.allocate(Long.BYTES * memberIds.size());
        memberIds.stream().sorted(Long::compareUnsigned).forEach(ids::putLong);
        return firstBytesOfSha1(ids.array());
    }

    private static long firstBytesOfSha1(byte[] input) {
        return ByteBuffer.wrap(Digests.sha1().digest(input)).getLong();
    }
}
