package io.leme.bench.verify.gateway;

import io.leme.bench.verify.Guarantee;
import io.leme.bench.verify.RoundReport.GuaranteeViolation;
import io.leme.bench.verify.gateway.ObjectRevisions.StoredChange;
import io.leme.bench.verify.recording.RecordedHistory;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Checks that a list is the state of the store at its version, and that the watches after it
/// deliver each later change once and in order, up to their last event or bookmark.
record ListWatchCheck(RecordedHistory history, ObjectRevisions<ConfigMapState> revisions) {
    /// A list of config maps, and the events of all watches that have followed it, on any gateway.
    ///
    /// @param nanos when the list was complete
    /// @param color selects by the label; empty for all
    record ListAndWatch(
            long nanos,
            String color,
            long version,
            Map<String, ConfigMapState> items,
            List<SeenEvent> events) {
        ListAndWatch with(Map<String, ConfigMapState> otherItems, List<SeenEvent> otherEvents) {
            return new ListAndWatch(nanos, color, version, otherItems, otherEvents);
        }

        boolean selects(ConfigMapState state) {
            return color.isEmpty() || color.equals(state.color());
        }

        GuaranteeViolation violation(String problem) {
            String text = "the list at version %d with color '%s' %s";
            return Guarantee.WATCHES.broken(nanos, text, version, color, problem);
        }
    }

    /// @param type as on the wire, such as `ADDED` or `BOOKMARK`
    record SeenEvent(String type, ConfigMapState object) {}

    void run(List<GuaranteeViolation> found) {
        for (ListAndWatch watch : history.all(ListAndWatch.class)) {
            problem(watch).map(watch::violation).ifPresent(found::add);
        }
    }

    private Optional<String> problem(ListAndWatch watch) {
        Map<String, ConfigMapState> stored = new HashMap<>(revisions.at(watch.version()));
        stored.values().removeIf(each -> !watch.selects(each));
        if (!stored.equals(watch.items())) {
            return Optional.of("has %s instead of %s".formatted(watch.items(), stored));
        }
        Iterator<SeenEvent> due =
                revisions.changes().stream()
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
    private static Optional<SeenEvent> eventOf(
            StoredChange<ConfigMapState> change, ListAndWatch watch) {
        Optional<ConfigMapState> before = change.before().filter(watch::selects);
        return change.after()
                .filter(watch::selects)
                .map(now -> new SeenEvent(before.isPresent() ? "MODIFIED" : "ADDED", now))
                .or(() -> before.map(last -> new SeenEvent("DELETED", last.at(change.revision()))));
    }
}
