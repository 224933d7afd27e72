package io.leme.store.ratis.gaps;

import java.util.List;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.ProtoUtils;

/// Log entries, and the messages in which a leader sends them.
public final class Entries {
    private Entries() {}

    public static LogEntryProto write(long term, long index) {
        return LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(index)
                .setStateMachineLogEntry(
                        StateMachineLogEntryProto.newBuilder()
                                .setLogData(ByteString.copyFromUtf8("line " + index))
                                .setClientId(ClientId.randomId().toByteString()))
                .build();
    }

    /// @param before empty unless the configuration is joint
    public static LogEntryProto voters(
            long term, long index, List<RaftPeer> now, List<RaftPeer> before) {
        return LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(index)
                .setConfigurationEntry(
                        RaftConfigurationProto.newBuilder()
                                .addAllPeers(ProtoUtils.toRaftPeerProtos(now))
                                .addAllOldPeers(ProtoUtils.toRaftPeerProtos(before)))
                .build();
    }

    /// A message without a previous entry, which commits nothing.
    public static AppendEntriesRequestProto.Builder message(long term, LogEntryProto... entries) {
        return AppendEntriesRequestProto.newBuilder()
                .setLeaderTerm(term)
                .setLeaderCommit(-1)
                .addAllEntries(List.of(entries));
    }

    /// Tells a follower to fetch a snapshot, with the leader's last configuration.
    public static InstallSnapshotRequestProto.Builder notification(
            long term, LogEntryProto voters) {
        return InstallSnapshotRequestProto.newBuilder()
                .setLeaderTerm(term)
                .setNotification(
                        InstallSnapshotRequestProto.NotificationProto.newBuilder()
                                .setFirstAvailableTermIndex(TermIndex.valueOf(voters).toProto()))
                .setLastRaftConfigurationLogEntryProto(voters);
    }

    /// A message of the term of `entry`, which follows an entry of `previousTerm`.
    public static AppendEntriesRequestProto.Builder after(long previousTerm, LogEntryProto entry) {
        return message(entry.getTerm(), entry)
                .setPreviousLog(TermIndex.valueOf(previousTerm, entry.getIndex() - 1).toProto());
    }
}
