package io.leme.bench.verify.gateway;

import io.leme.bench.verify.GuaranteeViolation;
import io.leme.bench.verify.gateway.ListAndWatch.SeenEvent;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Checks that a list is the state of the store at its version, and that the watches after it
/// deliver each later change once and in order, up to their last event or bookmark.
final class ListWatchCheck {
    static final String NAME = "watches";

    private final List<StoredChange<ConfigMapState>> changes;
    private final ConfigMapRevisions revisions;

    private ListWatchCheck(List<StoredChange<ConfigMapState>> changes) {
        this.changes = changes;
        this.revisions = new ConfigMapRevisions(changes);
    }

    static List<GuaranteeViolation> violations(GatewayHistory history) {
        var check = new ListWatchCheck(history.committed().configMaps());
        return history.watches().stream()
                .flatMap(watch ->
                        check
                                .listProblem(watch)
                                .or(() -> check.eventProblem(watch))
                                .map(text ->
                                        new GuaranteeViolation(
                                                NAME,
                                                watch.nanos(),
                                                "the list at version %d with color '%s' %s"
                                                        .formatted(
                                                                watch.version(),
                                                                watch.color(),
                                                                text)))
                                .stream())
                .toList();
    }

    private Optional<String> listProblem(ListAndWatch watch) {
        Map<String, ConfigMapState> stored = new HashMap<>(revisions.at(watch.version()));
        stored.values().removeIf(each -> !selects(watch, each));
        return stored.equals(watch.items())
                ? Optional.empty()
                : Optional.of("has %s instead of %s".formatted(watch.items(), stored));
    }

    private Optional<String> eventProblem(ListAndWatch watch) {
        Iterator<SeenEvent> due =
                changes.stream()
                        .filter(change -> change.revision() > watch.version())
                        .flatMap(change -> eventOf(change, watch).stream())
                        .iterator();
        SeenEvent next = due.hasNext() ? due.next() : null;
        long reached = watch.version();
        for (SeenEvent seen : watch.events()) {
            long version = seen.object().version();
            boolean skipsNothing =
                    version >= reached && (next == null || version < next.object().version());
            if (seen.equals(next)) {
                next = due.hasNext() ? due.next() : null;
            } else if (!seen.type().equals("BOOKMARK") || !skipsNothing) {
                return Optional.of(
                        "is followed by %s after version %d, where %s is due"
                                .formatted(seen, reached, next));
            }
            reached = version;
        }
        return Optional.empty();
    }

    /// An object that leaves the selection is reported as deleted, in its earlier state.
    private Optional<SeenEvent> eventOf(StoredChange<ConfigMapState> change, ListAndWatch watch) {
        Optional<ConfigMapState> before =
                revisions.before(change).filter(each -> selects(watch, each));
        return change.state()
                .filter(each -> selects(watch, each))
                .map(now -> new SeenEvent(before.isPresent() ? "MODIFIED" : "ADDED", now))
                .or(() ->
                        before.map(last ->
                                new SeenEvent(
                                        "DELETED",
                                        new ConfigMapState(
                                                last.name(),
                                                change.revision(),
                                                last.value(),
                                                last.color()))));
    }

    private static boolean selects(ListAndWatch watch, ConfigMapState state) {
        return watch.color().isEmpty() || watch.color().equals(state.color());
    }
}
