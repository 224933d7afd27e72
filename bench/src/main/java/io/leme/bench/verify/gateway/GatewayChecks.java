package io.leme.bench.verify.gateway;

import io.leme.bench.verify.MessageText;
import io.leme.bench.verify.RoundReport.GuaranteeViolation;
import io.leme.bench.verify.gateway.ListWatchCheck.ListAndWatch;
import io.leme.bench.verify.gateway.RecreationClient.Recreation;
import io.leme.bench.verify.gateway.RuleBoundCheck.Tightening;
import io.leme.bench.verify.recording.RecordedHistory;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// All checks of a history of objects.
final class GatewayChecks {
    private GatewayChecks() {}

    static List<GuaranteeViolation> violations(RecordedHistory history) {
        ObjectRevisions<ConfigMapState> configMaps = ConfigMapState.stored(history);
        var found = new ArrayList<>(new ConfigMapCallCheck(history, configMaps).run());
        new ListWatchCheck(history, configMaps).run(found);
        RuleBoundCheck.run(history, found);
        ScarcityChecks.run(history, found);
        return found;
    }

    /// The amount of data that the checks cover.
    static String describe(RecordedHistory history, int restores) {
        Stream<ListAndWatch> watches = history.all(ListAndWatch.class).stream();
        return MessageText.format(
                "writes: %d config map, %d service, %d pod, %d rule; %d recreations; %d restore;"
                        + " %d events",
                ConfigMapState.stored(history).changes().size(),
                ScarcityChecks.services(history).changes().size(),
                ScarcityChecks.pods(history).changes().size(),
                history.all(Tightening.class).size(),
                history.all(Recreation.class).size(),
                restores,
                watches.mapToInt(each -> each.events().size()).sum());
    }
}
