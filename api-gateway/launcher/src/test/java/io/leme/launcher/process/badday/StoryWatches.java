package io.leme.launcher.process.badday;

import static io.leme.fixtures.Eventually.assertEventually;

import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiTransport;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Reports the objects of a cluster to the stories that they belong to.
final class StoryWatches implements ApiTransport.WatchListener, AutoCloseable {
    static final List<ApiKind> BUILT_IN =
            List.of(
                    ApiKind.NAMESPACE,
                    ApiKind.NODE,
                    ApiKind.POD,
                    ApiKind.DEPLOYMENT,
                    ApiKind.REPLICA_SET,
                    ApiKind.STATEFUL_SET,
                    ApiKind.DAEMON_SET,
                    ApiKind.CONTROLLER_REVISION,
                    ApiKind.JOB,
                    ApiKind.DISRUPTION_BUDGET,
                    ApiKind.CONFIG_MAP,
                    ApiKind.SECRET,
                    ApiKind.VOLUME,
                    ApiKind.VOLUME_CLAIM,
                    StoryObjects.ATTACHMENT,
                    StoryObjects.DEFINITION,
                    StoryObjects.WEBHOOK);

    private static final Pattern STORY = Pattern.compile("day\\d+");

    private final ApiTransport api;
    private final Map<String, StoryObjects> stories = new HashMap<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final List<Future<?>> watches = new ArrayList<>();

    StoryWatches(ApiTransport api, List<RandomStory> stories) {
        this.api = api;
        stories.forEach(each -> this.stories.put(each.objects.namespace, each.objects));
    }

    /// Waits until the kind is served, and follows it for as long as it is.
    void follow(ApiKind kind) {
        assertEventually(() -> list(kind));
        watches.add(
                threads.submit(() -> {
                    while (!threads.isShutdown()) {
                        try {
                            api.watch(kind, list(kind), this);
                        } catch (ApiException refusal) {
                            if (refusal.is(StatusReason.NOT_FOUND)) {
                                replace(kind, List.of());
                                break;
                            }
                        }
                    }
                    return kind;
                }));
    }

    void assertWorking() {
        for (Future<?> watch : watches) {
            if (watch.state() == Future.State.FAILED) {
                throw new AssertionError("a watch has failed", watch.exceptionNow());
            }
        }
    }

    private long list(ApiKind kind) {
        ApiTransport.Listing listing = api.list(kind, "", LabelSelector.EVERYTHING);
        replace(kind, listing.items());
        return listing.resourceVersion();
    }

    private void replace(ApiKind kind, List<KubeObject> objects) {
        Set<String> uids = objects.stream().map(KubeObject::uid).collect(Collectors.toSet());
        objects.forEach(this::put);
        stories.values().stream()
                .flatMap(story -> story.of(kind))
                .filter(old -> !uids.contains(old.uid()))
                .forEach(this::remove);
    }

    @Override
    public void put(KubeObject object) {
        storyOf(object).ifPresent(story -> story.put(object));
    }

    @Override
    public void remove(KubeObject object) {
        storyOf(object).ifPresent(story -> story.remove(object));
    }

    @Override
    public void bookmark(long resourceVersion) {}

    @Override
    public void unreadable(NamespacedName name, long resourceVersion) {
        throw new AssertionError(name + " is unreadable");
    }

    private Optional<StoryObjects> storyOf(KubeObject object) {
        Matcher name =
                STORY.matcher(object.key().path() + " " + object.spec().path("nodeName").asText());
        return name.find() && !object.name().equals("kube-root-ca.crt")
                ? Optional.ofNullable(stories.get(name.group()))
                : Optional.empty();
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
