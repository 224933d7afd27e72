package io.leme.bench.verify.gateway;

import io.leme.bench.verify.RoundRecorder;
import io.leme.bench.verify.gateway.ConfigMapCall.Answer;
import io.leme.bench.verify.gateway.GatewayHistory.Committed;
import io.leme.bench.verify.gateway.TightenedRule.RuleProbe;
import io.leme.bench.verify.gateway.TightenedRule.Tightening;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Collects what the clients see.
///
/// Thread-safe.
final class GatewayRecording extends RoundRecorder {
    private final List<ConfigMapCall> calls = new ArrayList<>();
    private final List<ListAndWatch> watches = new ArrayList<>();
    private final List<Tightening> tightenings = new ArrayList<>();
    private final List<RuleProbe> probes = new ArrayList<>();

    /// When the latest served request was sent, by gateway.
    private final Map<String, Long> writes = new HashMap<>();

    private final Map<String, Long> reads = new HashMap<>();

    synchronized void add(String gateway, ConfigMapCall call) {
        calls.add(call);
        if (call.answer() == Answer.OK) {
            Map<String, Long> served =
                    switch (call.intent().verb()) {
                        case CREATE, UPDATE, DELETE -> writes;
                        case GET, LIST -> reads;
                    };
            served.merge(gateway, call.invoked(), Math::max);
        }
    }

    synchronized void add(ListAndWatch watch) {
        watches.add(watch);
    }

    synchronized void add(Tightening tightening) {
        tightenings.add(tightening);
    }

    synchronized void add(RuleProbe probe) {
        probes.add(probe);
    }

    /// The highest level of a rule that was acknowledged before a time; 0 if none was.
    synchronized int levelAt(TightenedRule rule, long nanos) {
        return tightenings.reversed().stream()
                .filter(each -> each.rule() == rule && each.acknowledged() < nanos)
                .mapToInt(Tightening::level)
                .findFirst()
                .orElse(0);
    }

    /// Whether a gateway has served a write and a consistent read that were sent after this time.
    synchronized boolean servedSince(String gateway, long nanos) {
        return writes.getOrDefault(gateway, nanos) > nanos
                && reads.getOrDefault(gateway, nanos) > nanos;
    }

    /// The highest version that a config map or a list of them was seen to have.
    synchronized long newestVersion() {
        return calls.stream().mapToLong(ConfigMapCall::version).max().orElse(0);
    }

    synchronized GatewayHistory history(Committed committed) {
        return new GatewayHistory(
                committed,
                List.copyOf(calls),
                List.copyOf(watches),
                List.copyOf(tightenings),
                List.copyOf(probes));
    }
}
