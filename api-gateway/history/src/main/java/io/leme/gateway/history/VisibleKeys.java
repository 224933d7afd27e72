package io.leme.gateway.history;

import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.gateway.authz.Action;
import io.leme.gateway.history.RegistryKeys.ObjectKey;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.GoText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The keys of the selected objects that the caller may see.
///
/// The ranges only spare work, and keep the progress of a scan from telling about a namespace or
/// object that is hidden. Access is decided for each key, by [#firstVisible].
///
/// Threads: that of the request.
final class VisibleKeys {
    /// The store's limit for one request.
    private static final int MAX_RANGES = 1024;

    private final HistorySources sources;
    private final RegistryKeys layout;
    private final ObjectSelection selection;
    private final ReadRights rights;
    private final List<RegistryKeys.Prefix> selected;
    private final Set<GroupResource> selectedResources;

    VisibleKeys(HistorySources sources, ObjectSelection selection, HistoryCaller caller) {
        this.sources = sources;
        this.layout = new RegistryKeys(sources);
        this.selection = selection;
        this.rights = new ReadRights(caller, sources);
        this.selected =
                layout.prefixes().stream()
                        .filter(each ->
                                selection.matches(each.resource().resource(), each.groups()))
                        .toList();
        this.selectedResources =
                selected.stream().map(RegistryKeys.Prefix::resource).collect(Collectors.toSet());
    }

    /// Empty if the key is not that of a selected object.
    Optional<ObjectKey> select(ByteSequence key) {
        return layout.parse(key.toUtf8())
                .filter(each -> selection.matches(each.name()) && isSelected(each));
    }

    private boolean isSelected(ObjectKey key) {
        GroupResource resource = key.resource();
        return key.served()
                ? selectedResources.contains(resource)
                : selection.matches(resource.resource(), Set.of(resource.group()));
    }

    /// The first revision at which the caller may see an object. As in the ordinary API, the right
    /// to get it counts only if the request names it.
    long firstVisible(ObjectKey key) {
        return firstVisible(key.resource(), key.name().namespace());
    }

    private long firstVisible(GroupResource resource, String namespace) {
        return selection.name().isEmpty()
                ? rights.ofCollection(resource, namespace)
                : rights.ofObject(resource, new NamespacedName(namespace, selection.name()));
    }

    /// To be called for each object before it is added to the response.
    void reveal(ObjectVersions object) {
        rights.caller().reveals(object, !selection.name().isEmpty());
    }

    /// Ranges that hold all those keys, in order.
    ///
    /// @throws ApiException if the selection names a resource that has no history, or objects of
    ///   which the caller may see none
    List<KeyRange> ranges() {
        boolean namesServed = !selection.resource().isEmpty() && !selected.isEmpty();
        List<KeyRange> ranges = new ArrayList<>();
        for (RegistryKeys.Prefix each : selected) {
            if (sources.inMainStore().test(each.resource())) {
                range(each).ifPresent(ranges::add);
            } else if (!namesServed || selected.size() > 1) {
                rights.caller()
                        .warn(
                                "the resources of --etcd-servers-overrides have no"
                                        + " history, and are left out");
            }
        }
        if (!namesServed) {
            ranges.addAll(ofGoneKinds());
        } else if (ranges.isEmpty()) {
            explainAbsence(selected.getFirst());
        }
        List<KeyRange> merged = merged(ranges);
        return merged.size() > MAX_RANGES
                ? List.of(KeyRange.prefix(ByteSequence.utf8(layout.root())))
                : merged;
    }

    private Optional<KeyRange> range(RegistryKeys.Prefix prefix) {
        if (prefix.namespaced() && selection.namespace().isEmpty()) {
            return Optional.of(KeyRange.prefix(ByteSequence.utf8(prefix.key())));
        }
        String namespace = selection.namespace().orElse("");
        if (!isInScope(prefix) || firstVisible(prefix.resource(), namespace) == ReadRights.NEVER) {
            return Optional.empty();
        }
        var key =
                ByteSequence.utf8(
                        prefix.key()
                                + (namespace.isEmpty() ? "" : namespace + "/")
                                + selection.name());
        return Optional.of(
                selection.name().isEmpty() ? KeyRange.prefix(key) : KeyRange.single(key));
    }

    private boolean isInScope(RegistryKeys.Prefix prefix) {
        return selection.namespace().orElse("").isEmpty() != prefix.namespaced();
    }

    private void explainAbsence(RegistryKeys.Prefix prefix) {
        sources.requireInMainStore(prefix.resource());
        String namespace = selection.namespace().orElse("");
        Action.OnResource read =
                selection.name().isEmpty()
                        ? ReadRights.list(prefix.resource(), namespace)
                        : ReadRights.get(
                                prefix.resource(), new NamespacedName(namespace, selection.name()));
        if (isInScope(prefix) && !rights.caller().may(read)) {
            var _ =
                    rights.caller()
                            .audited(
                                    read,
                                    "",
                                    () -> {
                                        throw rights.caller().refusal(read);
                                    });
        }
    }

    /// The keys between those of the served resources, if the selection can match any.
    private List<KeyRange> ofGoneKinds() {
        Optional<String> group = selection.group();
        if (!selection.resource().isEmpty()
                && !group.map(RegistryKeys::isCustomGroup).orElse(false)
                && !selection.excluded().contains(selection.resource())) {
            throw ApiErrors.badRequest(
                    ("%s is not the plural of a stored resource; for a custom kind that"
                                    + " is gone, name its group too")
                            .formatted(GoText.quoted(selection.resource())));
        }
        if (!group.map(RegistryKeys::isCustomGroup).orElse(true)) {
            return List.of();
        }
        KeyRange all = KeyRange.prefix(ByteSequence.utf8(layout.root()));
        List<KeyRange> gaps = new ArrayList<>();
        ByteSequence start = all.start();
        for (RegistryKeys.Prefix each : layout.prefixes()) {
            KeyRange served = KeyRange.prefix(ByteSequence.utf8(each.key()));
            gaps.add(KeyRange.between(start, served.start()));
            start = served.end();
        }
        gaps.add(KeyRange.between(start, all.end()));
        return gaps;
    }

    private static List<KeyRange> merged(List<KeyRange> ranges) {
        List<KeyRange> merged = new ArrayList<>();
        for (KeyRange each :
                ranges.stream().sorted(Comparator.comparing(KeyRange::start)).toList()) {
            boolean continues =
                    !merged.isEmpty()
                            && !each.isSingle()
                            && merged.getLast().end().equals(each.start());
            merged.add(
                    continues ? KeyRange.between(merged.removeLast().start(), each.end()) : each);
        }
        return merged;
    }
}
