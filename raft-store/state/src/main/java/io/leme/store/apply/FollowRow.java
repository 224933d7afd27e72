package io.leme.store.apply;

import io.leme.store.base.ArrayOutput;
import io.leme.store.base.ByteInput;
import io.leme.store.base.Bytes;
import io.leme.store.command.FollowState;
import io.leme.store.command.codec.FollowCodec;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;

/// Key `follow` of [Table#META], from format 5 on: the fields in their order.
///
/// @param nextSub the number of events that are written of a revision that is still incomplete
/// @param clearing whether the key space has to be discarded before the next entry
public record FollowRow(FollowState state, long nextSub, boolean clearing) {
    static final FollowRow NONE = new FollowRow(FollowState.NONE, 0, false);
    static final Bytes KEY = Bytes.utf8("follow");

    public static FollowRow read(Reader rows) {
        Bytes row = rows.get(Table.META, KEY);
        if (row == null) {
            return NONE;
        }
        var input = new ByteInput(row);
        return new FollowRow(FollowCodec.state(input), input.varint(), input.flag());
    }

    /// Whether the tables hold the key space as it was at some revision.
    public boolean isComplete() {
        return nextSub == 0 && state.phase() != FollowState.Phase.IMPORTING;
    }

    /// Tells `observer` what has happened since the state was `before`.
    void announce(FollowState before, ApplyObserver observer) {
        if (state.generation() != before.generation()) {
            observer.historyBroken();
        }
        if (state.isFollower() || !state.equals(before)) {
            observer.followed();
        }
    }

    Bytes toRow() {
        var row = new ArrayOutput(128);
        FollowCodec.writeState(state, row);
        row.varint(nextSub);
        row.flag(clearing);
        return row.toBytes();
    }
}
