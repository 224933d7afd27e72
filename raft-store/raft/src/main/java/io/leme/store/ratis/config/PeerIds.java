package io.leme.store.ratis.config;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;

/// Converts our ids to Ratis' and back.
public final class PeerIds {
    /// The upper half of every group id; the lower half is the cluster id.
    private static final long GROUP_SPACE = 0x6c656d65_00008000L;

    private PeerIds() {}

    public static RaftPeerId peer(long member) {
        return RaftPeerId.valueOf(Long.toHexString(member));
    }

    public static long member(RaftPeerId peer) {
        return Long.parseUnsignedLong(peer.toString(), 16);
    }

    public static RaftGroupId group(long cluster) {
        return RaftGroupId.valueOf(new UUID(GROUP_SPACE, cluster));
    }

    /// Empty if the id has the wrong length.
    public static Optional<Long> cluster(RaftGroupIdProto group) {
        ByteBuffer id = group.getId().asReadOnlyByteBuffer();
        return id.remaining() == 2 * Long.BYTES
                ? Optional.of(id.getLong(id.position() + Long.BYTES))
                : Optional.empty();
    }

    /// The member with this id in hexadecimal digits; empty if it is no id.
    public static Optional<Long> parseMember(String digits) {
        try {
            return Optional.of(Long.parseUnsignedLong(digits, 16));
        } catch (NumberFormatException noId) {
            return Optional.empty();
        }
    }
}
