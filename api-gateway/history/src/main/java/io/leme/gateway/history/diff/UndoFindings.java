package io.leme.gateway.history.diff;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.history.diff.Referents.Lookup;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.status.GoText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The objects that the checks of an undo plan have read, and their warnings.
final class UndoFindings {
    /// Bounds the reads of a plan. Further objects are reported as not checked.
    private static final int MAX_REFERENTS = 200;

    private static final int MAX_NAMES = 10;

    private final Referents referents;
    private final Map<Referent, Lookup> present = new HashMap<>();
    private final Set<String> warnings = new LinkedHashSet<>();
    private final Set<String> unchecked = new LinkedHashSet<>();
    private @Nullable String refusal;
    private boolean risky;
    private Optional<String> restoreKeys = Optional.empty();

    /// What has become of an object since the old version referred to it.
    enum Fate {
        SAME("is the same"),
        GONE("does not exist or is being deleted"),
        REPLACED("has been created anew since"),
        UNKNOWN("can't be checked");

        private final String text;

        Fate(String text) {
            this.text = text;
        }

        String of(Referent referent) {
            return referent + " " + text;
        }
    }

    UndoFindings(Referents referents) {
        this.referents = referents;
    }

    /// An object that is being deleted counts as absent.
    Lookup now(Referent referent) {
        if (!referent.isWellFormed()) {
            return new Lookup.Absent();
        }
        if (present.size() == MAX_REFERENTS && !present.containsKey(referent)) {
            return new Lookup.Unknown();
        }
        Lookup found = present.computeIfAbsent(referent, referents::now);
        return found instanceof Lookup.Found(JsonNode object) && UndoPlanner.isTerminating(object)
                ? new Lookup.Absent()
                : found;
    }

    Lookup then(Referent referent) {
        return referents.then(referent);
    }

    /// For a reference by uid.
    Fate fate(Referent referent, String uid) {
        return switch (now(referent)) {
            case Lookup.Found(JsonNode object) ->
                    UndoPlanner.uid(object).asText().equals(uid) ? Fate.SAME : Fate.REPLACED;
            case Lookup.Absent _ -> Fate.GONE;
            case Lookup.Unknown _ -> Fate.UNKNOWN;
        };
    }

    /// For a reference by name. The plan lists those whose fate is unknown.
    Fate fate(Referent referent) {
        Fate fate =
                switch (now(referent)) {
                    case Lookup.Found _ ->
                            switch (then(referent)) {
                                case Lookup.Found(JsonNode old) ->
                                        fate(referent, UndoPlanner.uid(old).asText());
                                case Lookup.Absent _ -> Fate.REPLACED;
                                case Lookup.Unknown _ -> Fate.UNKNOWN;
                            };
                    case Lookup.Absent _ -> Fate.GONE;
                    case Lookup.Unknown _ -> Fate.UNKNOWN;
                };
        if (fate == Fate.UNKNOWN) {
            unchecked.add(referent.toString());
        }
        return fate;
    }

    void warn(String text) {
        warnings.add(text);
    }

    /// Warns of harm that a second undo would not take back.
    void risk(String text) {
        risky = true;
        warn(text);
    }

    /// Names the keys that the deletion of a namespace takes with it.
    void deleteKeys(ObjectMeta namespace) {
        Optional<List<String>> keys = referents.keys(namespace, MAX_NAMES + 1);
        if (keys.isEmpty()) {
            risk("the keys of the namespace, which you may not list, are deleted with it");
        } else if (!keys.get().isEmpty()) {
            risk(
                    "the keys of the namespace are deleted with it: "
                            + keys.get().stream()
                                    .limit(MAX_NAMES)
                                    .map(GoText::quoted)
                                    .collect(Collectors.joining(", "))
                            + (keys.get().size() > MAX_NAMES ? " and more" : ""));
        }
    }

    /// Plans to bring back the keys of an earlier namespace.
    void restoreKeys(String namespace) {
        restoreKeys = Optional.of("/kv/%s/?restore=%d".formatted(namespace, referents.revision()));
        warn(
                ("the keys of revision %d come back, unless they exist; those with a lease get"
                                + " a new one, and expire after its time to live")
                        .formatted(referents.revision()));
    }

    /// Leaves the plan without a request. The first reason counts.
    void refuse(String reason) {
        refusal = Objects.requireNonNullElse(refusal, reason);
    }

    /// Adds the findings to a plan.
    UndoPlan addTo(UndoPlan plan) {
        if (refusal != null) {
            return UndoPlan.nothing(refusal);
        }
        List<String> all = new ArrayList<>(warnings);
        if (!unchecked.isEmpty()) {
            all.add(
                    "not checked, because they can't be read with your rights, and perhaps gone"
                            + " or somebody else's now: "
                            + listed(List.copyOf(unchecked)));
        }
        all.addAll(plan.warnings());
        return new UndoPlan(
                plan.request(), plan.differences(), plan.conflicts(), all, risky, restoreKeys);
    }

    static String listed(List<String> names) {
        return names.stream().limit(MAX_NAMES).collect(Collectors.joining(", "))
                + (names.size() > MAX_NAMES ? " and " + (names.size() - MAX_NAMES) + " more" : "");
    }
}
