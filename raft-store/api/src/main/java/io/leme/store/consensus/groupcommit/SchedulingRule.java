package io.leme.store.consensus.groupcommit;

/// The rules of [WriteScheduler]. A member uses all of them; `SchedulingGainsTest` switches off
/// each in turn to show what it gains.
public enum SchedulingRule {
    /// Heavy clients take turns within a budget, because nothing overtakes in the log.
    TURNS,
    /// A member with few callers forwards each write at once, because that costs little, and
    /// otherwise a write would wait twice, on its member and on the leader.
    FORWARD_AT_ONCE,
    /// Writes wait and join while the previous batch is with processors and disks, because each
    /// batch has a fixed cost.
    JOIN,
    /// Writes do not wait while the previous batch is only in the network.
    PIPELINE,
    /// A large batch does not wait for the previous one, because its fixed cost is negligible.
    OVERLAP_LARGE,
    /// While small envelopes arrive, the leader keeps the large ones of all members within one
    /// budget, because a small write would otherwise wait for a large one of each member.
    SMALL_FIRST,
    /// Small writes are sent in batches of their own, and before the next large batch, because
    /// large values take long to replicate and would delay their answers.
    SMALL_APART
}
