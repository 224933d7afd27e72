package io.leme.store.follow;

/// What a [FollowStory] may come to. Each has to occur, or the rule about it would prove nothing.
enum Situation {
    COPY_HELD,
    COPY_REPLACED_BY_ITSELF,
    COPY_REPLACED_ON_COMMAND,
    RIGHT_SOURCE_RETURNED,
    FOLLOWED_BESIDE_STRAY,
    STALENESS_SHOWN,
    READ_SERVED,
    WRITE_FORWARDED,
    PROMOTED_AS_PLANNED,
    PROMOTED_BY_FORCE,
    FORCE_REFUSED,
    FORCE_REFUSED_FOR_RIVAL,
    FENCE_ARRIVED_LATE,
    FENCE_REMOVED,
    FENCE_REPORTED,
    SECOND_WRITER_REPORTED;

    /// What the rules excuse, because the fault is hidden from the standby. These are counted too.
    enum Undecidable {
        /// The source has lost revisions, and has overwritten and compacted each trace of that.
        LOSS_WITHOUT_TRACE,
        /// The source has acknowledged a forwarded write, and lost it before it was copied.
        WRITE_LOST_BY_SOURCE,
        /// A source without keys looks the same through any namespace. The story ends there.
        EMPTY_BEHIND_NAMESPACE,
        /// Another cluster appears behind a grpc-proxy that was allowed by a flag. The story ends
        /// there.
        REPLACED_BEHIND_PROXY,
        /// The fence was disarmed after the standby had checked it. It has to report that later.
        DISARMED_DURING_PROMOTION,
        /// A forced promotion beside a source that no known URL led to.
        FORCED_BESIDE_HIDDEN_SOURCE
    }
}
