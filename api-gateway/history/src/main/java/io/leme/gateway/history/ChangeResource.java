package io.leme.gateway.history;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.client.history.Change;
import io.leme.client.history.ChangesQuery;
import io.leme.client.history.Locator;
import io.leme.client.history.Position;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.RangeResult;
import io.leme.gateway.history.diff.DiffLimits;
import io.leme.gateway.history.diff.Referent;
import io.leme.gateway.history.diff.Referents;
import io.leme.gateway.history.diff.UndoPlan;
import io.leme.gateway.history.diff.UndoPlanner;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.ResourceList;
import io.leme.gateway.storage.ObjectPage;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.TreeCost;
import io.leme.machinery.memory.RequestMemory;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.ResourceVersionMatch;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The resource `changes`, with its subresource `undo`.
final class ChangeResource implements Resource {
    private static final String UNDO = "Undo";
    private static final GroupVersionResource KEYS =
            new GroupVersionResource("kv.leme.io", "v1", "keys");
    private static final Pattern NAME = Pattern.compile("([1-9][0-9]{0,17})\\.(0|[1-9][0-9]{0,8})");

    private final HistorySources sources;
    private final StoreHistory store;
    private final ResourceDefinition definition =
            HistoryGroup.describe("changes", ChangeJson.KIND)
                    .verbs("get", "list")
                    .subresource(
                            new ResourceDefinition.Subresource(
                                    "undo", HistoryGroup.VERSION.kind(UNDO), List.of("get")))
                    .columns(ChangeJson.columns())
                    .build();

    /// A change that the caller may see.
    private record Visible(Change change, ObjectVersions versions) {
        long revision() {
            return change.position().revision();
        }
    }

    ChangeResource(HistorySources sources) {
        this.sources = sources;
        this.store = new StoreHistory(sources);
    }

    @Override
    public ResourceDefinition definition() {
        return definition;
    }

    @Override
    public ResourceList list(String namespace, ListOptions options) {
        if (!options.labelSelector().isEverything()) {
            throw ApiErrors.badRequest("changes have no labels; select them by fields");
        }
        if (options.match() == ResourceVersionMatch.EXACT) {
            throw ApiErrors.badRequest(
                    "changes have no exact lists; select them by the field until");
        }
        var selector = ChangeSelector.parse(options.fieldSelector());
        ObjectPage page =
                new ChangeListReader(sources, selector, options.limit(), HistoryCaller.current())
                        .read(options.continueToken());
        return new ResourceList(
                HistoryGroup.VERSION,
                definition.listKind(),
                page.resourceVersion(),
                page.continueToken(),
                page.remainingItemCount(),
                page.items());
    }

    @Override
    public ApiObject get(NamespacedName name, String resourceVersion) {
        Visible found = find(name.name());
        ObjectVersions versions = found.versions();
        ObjectNode json = ChangeJson.of(sources, found.change(), versions, DiffLimits.LONG);
        Optional.ofNullable(versions.before()).ifPresent(before -> json.set("before", before));
        Optional.ofNullable(versions.after()).ifPresent(after -> json.set("after", after));
        return ApiObject.own(json, found.revision());
    }

    @Override
    public ApiObject get(NamespacedName name, String subresource, String resourceVersion) {
        if (subresource.isEmpty()) {
            return get(name, resourceVersion);
        }
        ObjectNode undo = HistoryGroup.object(UNDO, name.name());
        plan(find(name.name())).writeTo(undo);
        return ApiObject.own(undo, 0);
    }

    /// A change that the caller may not see is not found, because a refusal would have to name its
    /// object.
    private Visible find(String name) {
        var rights = new ReadRights(HistoryCaller.current(), sources);
        var layout = new RegistryKeys(sources);
        Visible found =
                position(name)
                        .flatMap(position -> changeAt(position, layout))
                        .flatMap(change ->
                                layout.parse(change.event().kv().key().toUtf8())
                                        .filter(key ->
                                                change.position().revision()
                                                        >= rights.ofObject(
                                                                key.resource(), key.name()))
                                        .flatMap(key ->
                                                ObjectVersions.of(sources, key, change.event()))
                                        .map(versions -> new Visible(change, versions)))
                        .orElseThrow(() ->
                                ApiErrors.notFound(definition.resource().groupResource(), name));
        rights.caller().reveals(found.versions(), true);
        return found;
    }

    private static Optional<Position> position(String name) {
        Matcher parts = NAME.matcher(name);
        return parts.matches()
                ? Optional.of(
                        new Position(
                                Long.parseLong(parts.group(1)), Integer.parseInt(parts.group(2))))
                : Optional.empty();
    }

    private Optional<Change> changeAt(Position position, RegistryKeys layout) {
        if (position.revision() > store.locate(Locator.newest()).newest().revision()) {
            return Optional.empty();
        }
        RequestMemory.requireWorkspace(ChangeListReader.WORKSPACE_BYTES);
        ChangesQuery query =
                ChangesQuery.of(KeyRange.prefix(ByteSequence.utf8(layout.root())))
                        .between(position.revision(), position.revision())
                        .startingAt(position)
                        .withPrevious()
                        .limit(1);
        return store.changes(query).changes().stream()
                .filter(each -> each.position().equals(position))
                .findFirst();
    }

    /// All three objects are read as they are served, with the same version and defaults.
    private UndoPlan plan(Visible found) {
        ObjectVersions versions = found.versions();
        Resource resource = versions.served(sources).orElse(null);
        if (resource == null || !versions.readable()) {
            String why =
                    resource == null
                            ? "the kind is not served; restore its definition first"
                            : "a value of the change can't be decrypted or decoded";
            return UndoPlan.nothing(why);
        }
        NamespacedName name = versions.key().name();
        return new UndoPlanner(
                        sources.schemas(),
                        resource.definition().resource(),
                        resource.definition().kind(),
                        new VisibleReferents(
                                sources,
                                new ReadRights(HistoryCaller.current(), sources),
                                found.revision() - 1))
                .plan(
                        objectIn(resource.at(found.revision() - 1, () -> {}), name),
                        objectIn(resource.at(found.revision(), () -> {}), name),
                        objectIn(resource, name));
    }

    static @Nullable ObjectNode objectIn(Resource resource, NamespacedName name) {
        try {
            ApiObject object = resource.get(name, "");
            RequestMemory.charge(
                    TreeCost.atMostOfJson(object.json()) / 2 + 3L * object.jsonLength());
            return object.copy();
        } catch (ApiException failure) {
            failure.throwUnless(StatusReason.NOT_FOUND);
            return null;
        }
    }

    /// Reads for the plan of an undo only what its caller could read, so that the plan reveals
    /// nothing else.
    ///
    /// @param revision of the version that the undo brings back
    private record VisibleReferents(HistorySources sources, ReadRights rights, long revision)
            implements Referents {
        @Override
        public Lookup now(Referent referent) {
            return served(referent)
                    .filter(resource -> visibleFrom(resource, referent) != ReadRights.NEVER)
                    .map(resource -> read(resource, referent))
                    .orElseGet(Lookup.Unknown::new);
        }

        @Override
        public Lookup then(Referent referent) {
            return served(referent)
                    .filter(resource ->
                            sources.inMainStore()
                                    .test(resource.definition().resource().groupResource()))
                    .filter(resource -> visibleFrom(resource, referent) <= revision)
                    .map(resource -> read(resource.at(revision, () -> {}), referent))
                    .orElseGet(Lookup.Unknown::new);
        }

        @Override
        public Optional<List<String>> keys(ObjectMeta namespace, int limit) {
            if (!rights.caller().mayList(KEYS.groupResource(), namespace.name())) {
                return Optional.empty();
            }
            String prefix = sources.keysOf().apply(namespace.uid());
            KeyRange range = KeyRange.prefix(ByteSequence.utf8(prefix));
            RangeResult first =
                    rights.caller()
                            .audited(
                                    ReadRights.list(KEYS.groupResource(), namespace.name()),
                                    KEYS.version(),
                                    () -> new StoreHistory(sources).keys(range, 0, limit));
            return Optional.of(
                    first.kvs().stream()
                            .map(each -> each.key().toUtf8().substring(prefix.length()))
                            .toList());
        }

        private Optional<Resource> served(Referent referent) {
            return sources.catalog().get().all().stream()
                    .filter(each -> each.definition().kind().groupKind().equals(referent.kind()))
                    .filter(each -> each.form().isPresent())
                    .filter(each ->
                            !each.definition().namespaced() || !referent.namespace().isEmpty())
                    .findFirst();
        }

        private long visibleFrom(Resource resource, Referent referent) {
            return rights.ofObject(
                    resource.definition().resource().groupResource(), name(resource, referent));
        }

        private static NamespacedName name(Resource resource, Referent referent) {
            return new NamespacedName(
                    resource.definition().namespaced() ? referent.namespace() : "",
                    referent.name());
        }

        private Lookup read(Resource resource, Referent referent) {
            GroupVersionResource type = resource.definition().resource();
            return rights.caller()
                    .audited(
                            ReadRights.get(type.groupResource(), name(resource, referent)),
                            type.version(),
                            () -> lookUp(resource, referent));
        }

        private static Lookup lookUp(Resource resource, Referent referent) {
            try {
                ObjectNode object = ChangeResource.objectIn(resource, name(resource, referent));
                return object == null ? new Lookup.Absent() : new Lookup.Found(object);
            } catch (ApiException failure) {
                if (TRANSIENT_CODES.contains(failure.status().code())) {
                    throw failure;
                }
                return new Lookup.Unknown();
            }
        }
    }
}
