package io.leme.launcher.terminal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.common.cli.Printable;
import io.leme.gateway.history.diff.Referent;
import io.leme.gateway.history.diff.Referents;
import io.leme.gateway.history.diff.UndoPlanner;
import io.leme.launcher.terminal.api.ApiPath;
import io.leme.launcher.terminal.api.ClusterConnection;
import io.leme.launcher.terminal.api.HistoryClient;
import io.leme.launcher.terminal.api.RefusedRequest;
import io.leme.launcher.terminal.api.ResourceTypes;
import io.leme.launcher.terminal.api.TerminalFailure;
import io.leme.launcher.terminal.text.Terminal;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.ObjectMeta;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// What `leme undo` reverts: one change, or all changes to an object since a given time.
///
/// @param name of the object, such as `deployment.apps/web`
/// @param change empty for all since a moment
/// @param flag names this undo at any later time
/// @param planner returns an `Undo` for the object as it is at each call
record UndoSubject(
        String name, Optional<JsonNode> change, String flag, Supplier<ObjectNode> planner) {
    /// The change that is looked for is mostly among the last few.
    private static final int PAGE_SIZE = 50;

    private static final ApiPath CHANGES = HistoryClient.GROUP.child("changes");

    /// The newest change of an object that is neither a heartbeat, status nor bookkeeping.
    static UndoSubject lastChange(ObjectTarget target, HistoryClient history) {
        List<JsonNode> found = new ArrayList<>();
        ChangeSelection.of(target.fields())
                .with("heartbeat", "false")
                .read(
                        history,
                        PAGE_SIZE,
                        change -> ChangeSelection.isRoutine(change) || !found.add(change),
                        () -> {});
        if (found.isEmpty()) {
            throw new TerminalFailure(
                    "the history has no change of " + target + " to undo",
                    history.oldest().map(history::beginning).orElse(""));
        }
        return of(found.getFirst(), history);
    }

    /// @param target the object that the change has to be of
    static UndoSubject namedChange(
            String name, Optional<ObjectTarget> target, HistoryClient history) {
        ObjectNode change = history.get(CHANGES.child(name));
        JsonNode object = change.path("object");
        if (target.isPresent()
                && !target.get().fields().entrySet().stream()
                        .allMatch(each ->
                                object.path(each.getKey()).asText("").equals(each.getValue()))) {
            String namespace = object.path("namespace").asText("");
            throw new TerminalFailure(
                    "change %s is of %s%s, not of %s"
                            .formatted(
                                    name,
                                    ChangePrinter.name(object),
                                    namespace.isEmpty() ? "" : " in namespace " + namespace,
                                    target.get()));
        }
        return of(change, history);
    }

    /// This plan is made here, because it needs no schema: nothing has changed after "now". The
    /// moment is printed, because `1405` is a revision and not the time that was meant.
    static UndoSubject since(
            String moment,
            ObjectTarget target,
            HistoryClient history,
            ClusterConnection api,
            Terminal terminal) {
        ObjectNode located = history.moment(moment);
        String revision = located.path("revision").asText();
        ApiPath past = HistoryClient.at(revision, target.path());
        terminal.out().line(Printable.of("Back to " + history.describe(located) + "."));
        ObjectNode before = unlessAbsent(() -> history.get(past));
        GroupVersionResource resource = target.type().resource();
        var planner =
                new UndoPlanner(
                        _ -> Optional.empty(),
                        resource,
                        resource.groupVersion().kind(target.type().kind()),
                        new RemoteReferents(
                                api, ResourceTypes.discover(api), Long.parseLong(revision)));
        return new UndoSubject(
                target.type().qualifiedName(target.name()),
                Optional.empty(),
                "--at " + revision,
                () -> {
                    ObjectNode present = unlessAbsent(() -> api.get(target.path()));
                    if (before == null && present == null) {
                        throw new TerminalFailure(target + " existed neither then nor now");
                    }
                    ObjectNode undo = JsonNodeFactory.instance.objectNode();
                    planner.plan(before, present, present).writeTo(undo);
                    return undo;
                });
    }

    private static UndoSubject of(JsonNode change, HistoryClient history) {
        ApiPath undo = CHANGES.child(change.path("metadata").path("name").asText()).child("undo");
        return new UndoSubject(
                ChangePrinter.name(change.path("object")),
                Optional.of(change),
                "--change " + change.path("metadata").path("name").asText(),
                () -> history.get(undo));
    }

    private static @Nullable ObjectNode unlessAbsent(Supplier<ObjectNode> get) {
        try {
            return get.get();
        } catch (RefusedRequest refused) {
            if (refused.isObjectAbsent()) {
                return null;
            }
            throw refused;
        }
    }

    /// Reads for the plan of `leme undo --to` through the API, and so with the user's rights.
    ///
    /// @param revision of the version that the undo brings back
    record RemoteReferents(ClusterConnection api, ResourceTypes types, long revision)
            implements Referents {
        @Override
        public Lookup now(Referent referent) {
            return read(referent, path -> path);
        }

        @Override
        public Lookup then(Referent referent) {
            return read(referent, path -> HistoryClient.at(Long.toString(revision), path));
        }

        @Override
        public Optional<List<String>> keys(ObjectMeta namespace, int limit) {
            ApiPath first =
                    new ApiPath("/kv")
                            .child(namespace.name())
                            .with("keysOnly", "1")
                            .with("limit", Integer.toString(limit));
            try {
                return Optional.of(
                        api.get(first)
                                .path("items")
                                .valueStream()
                                .map(each ->
                                        each.path("key").asText(each.path("keyBase64").asText()))
                                .toList());
            } catch (RefusedRequest refused) {
                if (TRANSIENT_CODES.contains(refused.code())) {
                    throw refused;
                }
                return Optional.empty();
            }
        }

        private Lookup read(Referent referent, UnaryOperator<ApiPath> atMoment) {
            try {
                return types.ofKind(referent.kind())
                        .map(type ->
                                atMoment.apply(type.path(referent.namespace(), referent.name())))
                        .<Lookup>map(path -> new Lookup.Found(api.get(path)))
                        .orElseGet(Lookup.Unknown::new);
            } catch (RefusedRequest refused) {
                if (TRANSIENT_CODES.contains(refused.code())) {
                    throw refused;
                }
                return refused.isObjectAbsent() ? new Lookup.Absent() : new Lookup.Unknown();
            }
        }
    }
}
