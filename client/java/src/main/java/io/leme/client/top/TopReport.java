package io.leme.client.top;

import io.leme.client.kv.ByteSequence;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The load of a cluster. It has only prefixes that the caller may read whole, and clients only
/// with what they did there. Lists begin with the heaviest row.
///
/// @param period the time over which the rates were measured
/// @param watches the events that were sent to watchers
/// @param space empty until the first scan has a result
/// @param missingMembers unsigned ids of the members that did not answer, and whose clients are
///   therefore missing
public record TopReport(
        Duration period,
        Rates writes,
        Rates reads,
        Rates watches,
        Optional<Space> space,
        List<Long> missingMembers) {

    /// One kind of traffic.
    ///
    /// @param summary only for a caller who may read all of the requested prefix
    public record Rates(
            List<Row> prefixes, List<Row> clients, List<Row> pairs, Optional<Summary> summary) {}

    /// @param prefix empty in the row of a client
    /// @param client all empty in the row of a prefix
    public record Row(ByteSequence prefix, Client client, Rate rate) {}

    /// Operations or events, and their bytes.
    public record Rate(double perSecond, double bytesPerSecond) {}

    /// A part that is not known is empty.
    ///
    /// @param user of the author that was passed on, otherwise of the store
    /// @param client of that author, otherwise the user agent
    /// @param address the host from which the calls came
    /// @param via the user of the store who has passed the author on
    public record Client(String user, String client, String address, String via) {}

    /// @param error the most that a prefix or a client has beyond its row, or without having one
    /// @param sampled whether the rates are estimated from a random sample
    public record Summary(Rate total, Rate error, boolean sampled) {}

    /// @param total only for a caller who may read all of the requested prefix
    /// @param errorBytes the most that a prefix has beyond its row, or without having one; 0
    ///   without `total`
    /// @param time when the figures were computed
    /// @param complete whether the scan has seen all keys
    /// @param sampled whether the history is estimated from a sample of the revisions
    public record Space(
            List<SpaceRow> prefixes,
            Optional<SpaceRow> total,
            long errorBytes,
            Instant time,
            boolean complete,
            boolean sampled) {}

    /// @param bytes of the present keys and their values
    /// @param historyBytes of the keys and values of all events since the last compaction
    public record SpaceRow(ByteSequence prefix, long keys, long bytes, long historyBytes) {}
}
