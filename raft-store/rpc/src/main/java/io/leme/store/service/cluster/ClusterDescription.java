package io.leme.store.service.cluster;

import io.leme.store.apply.MemberRecord;
import io.leme.store.base.ArrayOutput;
import io.leme.store.base.ByteInput;
import io.leme.store.base.Bytes;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The cluster as a member of it describes it to one that is about to join.
///
/// @param peerUrls by member id
/// @param started ids of members that have run at some time
public record ClusterDescription(
        long clusterId, Map<Long, List<String>> peerUrls, Set<Long> started) {
    /// The kind of the peer call that asks for it.
    static final byte DESCRIBE = 18;

    static ClusterDescription of(long clusterId, List<MemberRecord> members) {
        Map<Long, List<String>> peerUrls = new LinkedHashMap<>();
        Set<Long> started = new HashSet<>();
        for (MemberRecord member : members) {
            peerUrls.put(member.id(), member.peerUrls());
            if (!member.clientUrls().isEmpty()) {
                started.add(member.id());
            }
        }
        return new ClusterDescription(
                clusterId, Collections.unmodifiableMap(peerUrls), Set.copyOf(started));
    }

    /// Whether members have started comes last, because the first versions did not send it.
    byte[] encode() {
        var out = new ArrayOutput(512);
        out.fixed64(clusterId);
        out.varint(peerUrls.size());
        peerUrls.forEach((id, urls) -> {
            out.fixed64(id);
            out.texts(urls);
        });
        peerUrls.keySet().forEach(id -> out.flag(started.contains(id)));
        return out.toArray();
    }

    /// Reads the reply to a DESCRIBE call.
    public static ClusterDescription decode(byte[] reply) {
        var in = new ByteInput(Bytes.wrap(reply));
        long clusterId = in.fixed64();
        Map<Long, List<String>> members = new LinkedHashMap<>();
        int count = in.count();
        for (int i = 0; i < count; i++) {
            members.put(in.fixed64(), in.texts());
        }
        Set<Long> started = new HashSet<>();
        for (long id : members.keySet()) {
            if (in.hasMore() && in.flag()) {
                started.add(id);
            }
        }
        return new ClusterDescription(clusterId, members, started);
    }
}
