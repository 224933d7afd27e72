package io.leme.gateway.flow;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/// The limits of a priority level, derived from its `PriorityLevelConfiguration`.
///
/// @param exempt whether requests run without a seat
/// @param nominal seats that the level always gets
/// @param lower seats that are never lent to other levels
/// @param upper most seats, including borrowed ones
/// @param queuedPerFlow most waiting requests of one flow; 0 if requests are refused at once
/// @param queued most waiting requests of all flows
record SeatLimits(
        boolean exempt, int nominal, int lower, int upper, long queuedPerFlow, long queued) {
    private static final double PERCENT = 100;

    /// @param allShares sum of [#shares] of all levels
    /// @param allSeats seats of the gateway
    static SeatLimits of(ObjectNode level, long allShares, int allSeats) {
        JsonNode settings = settings(level);
        int nominal = (int) Math.ceilDiv(allSeats * shares(level), Math.max(1, allShares));
        JsonNode borrowing = settings.path("borrowingLimitPercent");
        JsonNode queuing = settings.at("/limitResponse/queuing");
        long length = queuing.path("queueLengthLimit").asLong();
        return new SeatLimits(
                isExempt(level),
                nominal,
                nominal - (int) part(nominal, settings.path("lendablePercent")),
                borrowing.isNumber()
                        ? (int) Math.min(allSeats, nominal + part(nominal, borrowing))
                        : allSeats,
                length * queuing.path("handSize").asLong(),
                length * queuing.path("queues").asLong());
    }

    static long shares(ObjectNode level) {
        return settings(level).path("nominalConcurrencyShares").asLong();
    }

    private static long part(int seats, JsonNode percent) {
        return Math.round(seats * percent.asDouble() / PERCENT);
    }

    private static JsonNode settings(ObjectNode level) {
        return level.path("spec").path(isExempt(level) ? "exempt" : "limited");
    }

    private static boolean isExempt(ObjectNode level) {
        return level.at("/spec/type").asText().equals("Exempt");
    }
}
