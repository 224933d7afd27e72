package io.leme.bench.overload;

import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/// The loads of `leme bench overload`, in the order in which they run. Those with pods come last,
/// because the pods stay.
enum OverloadScenario {
    HUGE_POD("201", "413", "422", "429"),
    BAD_LABELS("413", "422", "429"),
    MERGE_PATCH("200", "413"),
    /// On a busy machine some bodies arrive so slowly that their clients count as stalled.
    LARGE_CREATES("201", "429", Outcomes.CLOSED),
    STALLED_WRITERS("408", "429", Outcomes.CLOSED, Outcomes.LEFT),
    LARGE_PUTS("OK", "RESOURCE_EXHAUSTED"),
    JSON_RANGE("200", "429"),
    HISTORY("200"),
    STALLED_READERS("429", Outcomes.CLOSED, Outcomes.LEFT),
    LIST_JSON("200"),
    LIST_PROTOBUF("200"),
    LIST_TABLE("200"),
    LIST_METADATA("200"),
    LIST_YAML("200"),
    KUBECTL("200", "429"),
    LISTS_JSON("200", "429"),
    LISTS_PROTOBUF("200", "429"),
    LISTS_TABLE("200", "429"),
    LISTS_METADATA("200", "429"),
    LISTS_YAML("200", "429");

    @SuppressWarnings("ImmutableEnumChecker")
    private final Set<String> expected;

    OverloadScenario(String... expected) {
        this.expected = Set.of(expected);
    }

    /// `all` leaves out YAML, because it is slow.
    boolean isInAll() {
        return this != LIST_YAML && this != LISTS_YAML;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// How the heavy user's requests may end.
    Set<String> expected() {
        return expected;
    }

    /// Whether the server did some of the work, where refusing all of it would be wrong.
    boolean madeProgress(Outcomes outcomes) {
        boolean required = listsAllPods() || this == LARGE_CREATES || this == LARGE_PUTS;
        return !required
                || Stream.of("200", "201", "OK").anyMatch(each -> outcomes.count(each) > 0);
    }

    boolean listsAllPods() {
        return compareTo(LIST_JSON) >= 0;
    }
}
