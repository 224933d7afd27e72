package io.leme.store.command;

import java.util.List;

/// What a standby has learnt about its source, from format 6 on.
///
/// @param sighting of the source when it was known to have the history of the copy
/// @param otherHistory whether a cluster with its id has shown another history since
/// @param removedFence the source was seen without this fence and the earlier ones, after they were
///   aborted
public record SourceNotes(
        Sighting sighting, boolean otherHistory, Rival rival, Fence removedFence) {
    public static final SourceNotes NONE =
            new SourceNotes(new Sighting(0, List.of(), 0, 0, 0), false, Rival.NONE, new Fence(0));

    /// @param memberUrls the client URLs in its member list
    /// @param revision read after `raftIndex`
    public record Sighting(
            long clusterId, List<String> memberUrls, long raftTerm, long raftIndex, long revision) {
        public Sighting {
            memberUrls = List.copyOf(memberUrls);
        }
    }

    /// What was seen of another standby's fence.
    public enum Rival {
        NONE,
        FENCING,
        /// Its attempt was aborted, or it was promoted and the fence was removed.
        GONE
    }

    public SourceNotes withSighting(Sighting next) {
        return new SourceNotes(next, false, rival, removedFence);
    }

    public SourceNotes withOtherHistory(boolean seen) {
        return new SourceNotes(sighting, seen, rival, removedFence);
    }

    public SourceNotes withRival(Rival next) {
        return new SourceNotes(sighting, otherHistory, next, removedFence);
    }

    public SourceNotes withRemovedFence(Fence next) {
        return new SourceNotes(sighting, otherHistory, rival, next);
    }
}
