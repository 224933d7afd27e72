package io.leme.bench.verify.store;

import io.leme.bench.verify.Guarantee;
import io.leme.bench.verify.RoundReport.GuaranteeViolation;
import io.leme.bench.verify.recording.RecordedHistory;
import io.leme.bench.verify.recording.RecordedHistory.Commit;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.PutRequest;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Checks that a write whose call was given up does not replace a later, acknowledged one, unless
/// the gateway had sent it to the store by then.
public record AbandonedWriteCheck(RecordedHistory history) {
    /// Matches the values whose departures have to be recorded.
    public static final Pattern TRACEABLE = Pattern.compile("<traced v[0-9]+>");

    /// For a write that was on its way to the socket when its call ended.
    static final Duration GRACE = Duration.ofSeconds(1);

    /// By that time, the gateway had read that the call with this value was given up.
    record Abandonment(String value, long nanos) {}

    /// The last time at which a gateway sent a value to the store.
    public record Departure(String value, long nanos) {}

    static String traceable(String unique) {
        return "<traced " + unique + ">";
    }

    void run(List<GuaranteeViolation> found) {
        Map<String, Long> departures = departures();
        Map<String, Long> late = new HashMap<>();
        for (Abandonment each : history.all(Abandonment.class)) {
            if (departures.getOrDefault(each.value, each.nanos) - each.nanos > GRACE.toNanos()) {
                late.put(each.value, each.nanos);
            }
        }
        for (Commit commit : history.changes()) {
            KeyValue kv = commit.events().getFirst().getKv();
            Long ended = late.get(kv.getValue().toStringUtf8());
            if (ended != null) {
                String text =
                        "%s was sent after its call had ended, and replaced a later write: %s";
                acknowledgedPuts()
                        .filter(call -> put(call).getKey().equals(kv.getKey()))
                        .filter(call ->
                                call.invoked() - ended > 0 && call.revision() < commit.revision())
                        .findFirst()
                        .map(call ->
                                Guarantee.ABANDONED_WRITES.broken(
                                        commit.receivedNanos(), text, commit, call))
                        .ifPresent(found::add);
            }
        }
    }

    Map<String, Long> departures() {
        return history.all(Departure.class).stream()
                .collect(Collectors.toMap(Departure::value, Departure::nanos, Math::max));
    }

    Stream<KvCall> acknowledgedPuts() {
        return history.all(KvCall.class).stream()
                .filter(call ->
                        call.outcome().isAnswered()
                                && Transactions.only(call.request()).hasRequestPut());
    }

    static PutRequest put(KvCall call) {
        return Transactions.only(call.request()).getRequestPut();
    }
}
