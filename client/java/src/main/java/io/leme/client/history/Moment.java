package io.leme.client.history;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The state of the store after one revision.
///
/// @param time when the revision was written; null if that is unknown
/// @param historyBytes as in [Stamp]; 0 if the revision has none
public record Moment(long revision, @Nullable Instant time, long historyBytes) {}
