package org.apache.ratis.server.impl;

import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.TransactionContextImpl;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/// Makes the context of an entry. Ratis looks up its constructor and calls it by reflection each
/// time, which on a follower is a fifth of the time until the entry is queued for the disk.
public final class TransactionContexts {
    private TransactionContexts() {}

    /// For an entry that this member appends as the leader.
    @SuppressWarnings("IllegalCatch") // invokeExact declares Throwable
    public static TransactionContext of(RaftClientRequest request, StateMachine state) {
        try {
            return (TransactionContextImpl)
                    RatisInternals.NEW_LEADER_CONTEXT.invokeExact(
                            request,
                            state,
                            (StateMachineLogEntryProto) null,
                            (ByteString) null,
                            (ByteString) null,
                            (Object) null);
        } catch (Throwable failure) {
            throw new IllegalStateException(failure);
        }
    }

    @SuppressWarnings("IllegalCatch") // invokeExact declares Throwable
    public static TransactionContext of(
            RaftPeerRole role, StateMachine state, LogEntryProto entry) {
        try {
            return (TransactionContextImpl)
                    RatisInternals.NEW_CONTEXT.invokeExact(role, state, entry);
        } catch (Throwable failure) {
            throw new IllegalStateException(failure);
        }
    }
}
