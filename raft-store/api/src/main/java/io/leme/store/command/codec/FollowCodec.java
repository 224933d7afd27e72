package io.leme.store.command.codec;

import io.leme.store.base.ByteInput;
import io.leme.store.base.ByteOutput;
import io.leme.store.command.Fence;
import io.leme.store.command.FollowChange;
import io.leme.store.command.FollowChange.Compaction;
import io.leme.store.command.FollowChange.Content;
import io.leme.store.command.FollowChange.Events;
import io.leme.store.command.FollowChange.Leases;
import io.leme.store.command.FollowChange.SnapshotEnd;
import io.leme.store.command.FollowChange.SnapshotRows;
import io.leme.store.command.FollowChange.Users;
import io.leme.store.command.FollowState;
import io.leme.store.command.FollowState.Phase;
import io.leme.store.command.GrantLease;
import io.leme.store.command.KeyVersion;
import io.leme.store.command.SourceNotes;
import io.leme.store.command.SourceNotes.Rival;
import io.leme.store.command.VersionedKeyValue;
import java.util.List;

/// Encodes a [FollowChange] and a [FollowState], with the fields in the order of their records.
public final class FollowCodec {
    private static final int SNAPSHOT_ROWS = 1;
    private static final int SNAPSHOT_END = 2;
    private static final int EVENTS = 3;
    private static final int LEASES = 4;
    private static final int USERS = 5;
    private static final int COMPACTION = 6;
    private static final int STAGE = 7;
    private static final int UNSTAGE = 8;

    /// A phase is encoded as its index in this list.
    private static final List<Phase> PHASES =
            List.of(Phase.NONE, Phase.IMPORTING, Phase.FOLLOWING, Phase.PROMOTING, Phase.PROMOTED);

    private static final List<Rival> RIVALS = List.of(Rival.NONE, Rival.FENCING, Rival.GONE);

    private FollowCodec() {}

    static void writeChange(FollowChange change, ByteOutput output) {
        switch (change) {
            case FollowChange.Transition(FollowState from, FollowState to) -> {
                output.octet(Tags.FOLLOW_TRANSITION);
                writeState(from, output);
                writeState(to, output);
            }
            case FollowChange.Note(SourceNotes from, SourceNotes to) -> {
                output.octet(Tags.FOLLOW_NOTE);
                writeNotes(from, output);
                writeNotes(to, output);
            }
            case FollowChange.Copy(long session, Content content) -> {
                output.octet(Tags.FOLLOW_COPY);
                output.fixed64(session);
                writeContent(content, output);
            }
        }
    }

    static FollowChange transition(ByteInput input) {
        return new FollowChange.Transition(state(input), state(input));
    }

    static FollowChange copy(ByteInput input) {
        return new FollowChange.Copy(input.fixed64(), content(input));
    }

    static FollowChange note(ByteInput input) {
        return new FollowChange.Note(notes(input), notes(input));
    }

    public static void writeNotes(SourceNotes notes, ByteOutput output) {
        SourceNotes.Sighting sighting = notes.sighting();
        output.fixed64(sighting.clusterId());
        output.texts(sighting.memberUrls());
        output.varint(sighting.raftTerm());
        output.varint(sighting.raftIndex());
        output.varint(sighting.revision());
        output.flag(notes.otherHistory());
        output.octet(RIVALS.indexOf(notes.rival()));
        output.fixed64(notes.removedFence().id());
    }

    public static SourceNotes notes(ByteInput input) {
        var sighting =
                new SourceNotes.Sighting(
                        input.fixed64(),
                        input.texts(),
                        input.varint(),
                        input.varint(),
                        input.varint());
        boolean otherHistory = input.flag();
        int rival = input.octet();
        if (rival >= RIVALS.size()) {
            throw Tags.unknown("rival", rival);
        }
        return new SourceNotes(
                sighting, otherHistory, RIVALS.get(rival), new Fence(input.fixed64()));
    }

    public static void writeState(FollowState state, ByteOutput output) {
        output.octet(PHASES.indexOf(state.phase()));
        output.texts(state.source().endpoints());
        output.fixed64(state.source().clusterId());
        output.varint(state.source().promotions());
        output.varint(state.source().bumpRevision());
        output.fixed64(state.session());
        output.varint(state.generation());
        output.fixed64(state.fence().id());
        output.varint(state.revision());
        output.text(state.outcome());
    }

    public static FollowState state(ByteInput input) {
        int phase = input.octet();
        if (phase >= PHASES.size()) {
            throw Tags.unknown("phase", phase);
        }
        return new FollowState(
                PHASES.get(phase),
                new FollowState.Source(
                        input.texts(), input.fixed64(), input.varint(), input.varint()),
                input.fixed64(),
                input.varint(),
                new Fence(input.fixed64()),
                input.varint(),
                input.text());
    }

    public static void writeContent(Content content, ByteOutput output) {
        switch (content) {
            case SnapshotRows rows -> {
                output.octet(SNAPSHOT_ROWS);
                output.varint(rows.compactRevision());
                writeVersions(rows.versions(), output);
            }
            case SnapshotEnd end -> {
                output.octet(SNAPSHOT_END);
                output.varint(end.revision());
                output.varint(end.compactRevision());
                output.varint(end.bumpRevision());
            }
            case Events events -> {
                output.octet(EVENTS);
                writeVersions(events.versions(), output);
                output.flag(events.complete());
            }
            case Leases leases -> {
                output.octet(LEASES);
                output.varint(leases.granted().size());
                for (GrantLease lease : leases.granted()) {
                    output.fixed64(lease.id());
                    output.varint(lease.ttlSeconds());
                }
                output.varint(leases.ended().size());
                leases.ended().forEach(output::fixed64);
            }
            case Users users -> {
                output.octet(USERS);
                output.sized(users.encoded());
            }
            case Compaction compaction -> {
                output.octet(COMPACTION);
                output.varint(compaction.revision());
            }
            case FollowChange.Stage stage -> {
                output.octet(STAGE);
                output.varint(stage.index());
                writeContent(stage.part(), output);
            }
            case FollowChange.Unstage _ -> output.octet(UNSTAGE);
        }
    }

    public static Content content(ByteInput input) {
        int tag = input.octet();
        return switch (tag) {
            case SNAPSHOT_ROWS ->
                    new SnapshotRows(input.varint(), input.list(() -> version(input)));
            case SNAPSHOT_END -> new SnapshotEnd(input.varint(), input.varint(), input.varint());
            case EVENTS -> new Events(input.list(() -> version(input)), input.flag());
            case LEASES ->
                    new Leases(
                            input.list(() -> new GrantLease(input.fixed64(), input.varint())),
                            input.list(input::fixed64));
            case USERS -> new Users(input.sized());
            case COMPACTION -> new Compaction(input.varint());
            case STAGE -> new FollowChange.Stage(input.varint(), content(input));
            case UNSTAGE -> new FollowChange.Unstage();
            default -> throw Tags.unknown("content", tag);
        };
    }

    private static void writeVersions(List<KeyVersion> versions, ByteOutput output) {
        output.varint(versions.size());
        for (KeyVersion version : versions) {
            VersionedKeyValue kv = version.kv();
            output.sized(kv.key());
            output.sized(kv.value());
            output.varint(kv.createRevision());
            output.varint(kv.modRevision());
            output.varint(kv.version());
            output.varint(kv.lease());
            output.varint(version.sub());
            output.flag(version.deletion());
        }
    }

    private static KeyVersion version(ByteInput input) {
        var kv =
                new VersionedKeyValue(
                        input.sized(),
                        input.sizedSlice(),
                        input.varint(),
                        input.varint(),
                        input.varint(),
                        input.varint());
        return new KeyVersion(kv, input.varint(), input.flag());
    }
}
