package io.leme.gateway.registry.generic;

import io.leme.gateway.registry.ResourceList;
import io.leme.gateway.storage.ListQuery;
import io.leme.gateway.storage.ObjectPage;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.OnUnreadable;
import io.leme.gateway.storage.PageContent;
import io.leme.gateway.storage.PagedList;
import io.leme.gateway.storage.ReadVersion;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.gateway.storage.WatchQuery;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.memory.RequestMemory;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.ResourceVersion;
import io.leme.machinery.meta.selector.FieldRequirement;
import io.leme.machinery.meta.status.ApiErrors;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/// Get, list and watch. Translates request options into store queries, by the rules of Kubernetes
/// for resourceVersion and resourceVersionMatch.
record ReadOperations(ResourceContext resource) {
    /// The default timeout of a watch is spread over [MIN_WATCH_SECONDS, 2 * MIN_WATCH_SECONDS), as
    /// in kube-apiserver.
    private static final int MIN_WATCH_SECONDS = 1800;

    /// Keeps the deadline of a watch within what `System.nanoTime` can express.
    private static final long MAX_WATCH_SECONDS = Duration.ofNanos(Long.MAX_VALUE / 2).toSeconds();

    ApiObject get(NamespacedName name, String resourceVersion) {
        return resource.store()
                .get(name, notOlderThan(resourceVersion))
                .map(resource::served)
                .orElseThrow(() -> resource.notFound(name));
    }

    ResourceList list(String namespace, ListOptions options, OnUnreadable onUnreadable) {
        ObjectPage page = served(listQuery(namespace, options, options.limit(), onUnreadable));
        return new ResourceList(
                resource.definition().kind().groupVersion(),
                resource.definition().listKind(),
                page.resourceVersion(),
                page.continueToken(),
                page.remainingItemCount(),
                page.items());
    }

    ResourceList listLazily(String namespace, ListOptions options, OnUnreadable onUnreadable) {
        if (options.limit() > 0) {
            return list(namespace, options, onUnreadable);
        }
        ListQuery query = listQuery(namespace, options, ListQuery.ANY_PAGE_SIZE, onUnreadable);
        ObjectPage first = served(query);
        if (!first.continueToken().isEmpty()) {
            RequestMemory.charge(PageContent.PAGE_BYTES);
        }
        return new ResourceList(
                resource.definition().kind().groupVersion(),
                resource.definition().listKind(),
                first.resourceVersion(),
                "",
                OptionalLong.empty(),
                first.items(),
                new PagedList(first, token -> served(query.from(token))));
    }

    private ListQuery listQuery(
            String namespace, ListOptions options, long limit, OnUnreadable onUnreadable) {
        return new ListQuery(
                selection(namespace, options).with(onUnreadable),
                listVersion(options),
                limit,
                options.continueToken());
    }

    private ObjectPage served(ListQuery query) {
        ObjectPage page = resource.store().list(query);
        return new ObjectPage(
                page.resourceVersion(),
                resource.conversion().allToServed(page.items()),
                page.continueToken(),
                page.remainingItemCount());
    }

    ObjectWatch watch(String namespace, ListOptions options, OnUnreadable onUnreadable) {
        return resource.conversion()
                .toServed(resource.store().watch(query(namespace, options, onUnreadable)));
    }

    ObjectWatch watchStored(String namespace, ListOptions options) {
        return resource.store().unconverted().watch(query(namespace, options, OnUnreadable.SKIP));
    }

    private WatchQuery query(String namespace, ListOptions options, OnUnreadable onUnreadable) {
        long seconds = options.timeoutSeconds().orElse(0L);
        if (seconds == 0) {
            seconds =
                    (long) MIN_WATCH_SECONDS
                            + resource.dependencies().random().nextInt(MIN_WATCH_SECONDS);
        }
        return new WatchQuery(
                selection(namespace, options).with(onUnreadable),
                start(options),
                options.allowWatchBookmarks(),
                Duration.ofSeconds(Math.clamp(seconds, 0, MAX_WATCH_SECONDS)));
    }

    private SelectionPredicate selection(String namespace, ListOptions options) {
        options.fieldSelector().requirements().forEach(this::requireSelectable);
        Optional<String> name = options.fieldSelector().requiredValue("metadata.name");
        return new SelectionPredicate(
                namespace, name, options.labelSelector(), options.fieldSelector());
    }

    private void requireSelectable(FieldRequirement requirement) {
        String label = requirement.field();
        // kube-apiserver has one rule for all built-in kinds without fields of their own.
        boolean byDefaultRule =
                resource.definition().selectableFields().isEmpty()
                        && resource.dependencies()
                                .schemas()
                                .builtIn()
                                .find(resource.definition().kind())
                                .isPresent();
        boolean known =
                label.equals("metadata.name")
                        || (label.equals("metadata.namespace")
                                && (byDefaultRule || resource.strategy().selectsByNamespace()))
                        || resource.definition().selectableFields().stream()
                                .anyMatch(field -> field.label().equals(label));
        if (known) {
            return;
        }

        throw ApiErrors.badRequest(
                byDefaultRule
                        ? "\""
                                + label
                                + "\" is not a known field selector: only \"metadata.name\","
                                + " \"metadata.namespace\""
                        : resource.strategy().unsupportedField(label));
    }

    /// @throws io.leme.machinery.meta.status.ApiException BadRequest for a version that is no
    ///   number
    private static ReadVersion listVersion(ListOptions options) {
        if (!options.continueToken().isEmpty()) {
            if (!options.resourceVersion().isEmpty() && !options.resourceVersion().equals("0")) {
                throw ApiErrors.badRequest(
                        "specifying resource version is not allowed when using continue");
            }
            return new ReadVersion.MostRecent();
        }
        if (options.resourceVersion().isEmpty()) {
            return new ReadVersion.MostRecent();
        }
        ResourceVersion.problem(options.resourceVersion())
                .ifPresent(problem -> {
                    throw ApiErrors.badRequest("invalid resource version: " + problem);
                });
        return switch (options.match()) {
            case EXACT -> new ReadVersion.Exact(ResourceVersion.parse(options.resourceVersion()));
            case NOT_OLDER_THAN -> notOlderThan(options.resourceVersion());
            case UNSET -> {
                long version = options.version().orElse(0L);
                yield options.limit() > 0 && version > 0
                        ? new ReadVersion.Exact(version)
                        : notOlderThan(options.resourceVersion());
            }
        };
    }

    private static WatchQuery.Start start(ListOptions options) {
        long version = options.version().orElse(0L);
        // Since Kubernetes 1.34 a watch without sendInitialEvents that begins with the present
        // state gets the bookmark at the end of that state too.
        if (options.sendInitialEvents().orElse(version == 0)) {
            return new WatchQuery.Start.WithState(
                    notOlderThan(options.resourceVersion()), options.allowWatchBookmarks());
        }
        return version == 0 ? new WatchQuery.Start.Now() : new WatchQuery.Start.After(version);
    }

    private static ReadVersion notOlderThan(String resourceVersion) {
        if (resourceVersion.isEmpty()) {
            return new ReadVersion.MostRecent();
        }

        long version = ResourceVersion.parse(resourceVersion);
        return version == 0 ? new ReadVersion.Any() : new ReadVersion.NotOlderThan(version);
    }
}
