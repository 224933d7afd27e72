package io.leme.gateway.storage;

import static io.leme.machinery.meta.ExpectedRefusal.refusalOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.storage.WatchSignal.ChangeType;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.selector.FieldSelector;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.ApiStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// What every object store does, whatever it keeps its objects in.
public abstract class ObjectStoreContract extends WritePreconditionContract {
    protected static final ReadVersion MOST_RECENT = new ReadVersion.MostRecent();

    /// Of a watch that is to outlive its test.
    private static final Duration LIFETIME = Duration.ofHours(1);

    protected static final StoredType TYPE =
            new StoredType(
                    new GroupResource("", "configmaps"),
                    new GroupVersionKind("", "v1", "ConfigMap"),
                    "/registry/configmaps/",
                    (object, field) -> object.at("/" + field.replace('.', '/')).asText(""),
                    DEFINITION_KEY);

    /// Makes the store forget what was before its newest revision.
    protected abstract void compact();

    @Test
    void anObjectIsReadAsItWasCreatedWithTheRevisionAsItsVersion() {
        ApiObject created = create("default", "a", "red");

        ApiObject read = get("default", "a");

        assertThat(read.tree()).isEqualTo(created.tree());
        assertThat(read.meta().resourceVersion())
                .isEqualTo(Long.toString(created.resourceVersion()));
    }

    @Test
    void anAbsentObjectIsReadAsNothing() {
        assertThat(store().get(name("default", "missing"), MOST_RECENT)).isEmpty();
    }

    @Test
    void aNameIsTakenOnlyOnce() {
        create("default", "a", "red");

        assertThatThrownBy(() -> create("default", "a", "blue"))
                .isInstanceOf(ApiException.class)
                .hasMessage("configmaps \"a\" already exists");
    }

    @Test
    void anUpdateWritesWhatTheFunctionSays() {
        ApiObject created = create("default", "a", "red");

        UpdateOutcome outcome = paint("default", "a", "blue");

        assertThat(outcome.effect()).isEqualTo(UpdateOutcome.Effect.UPDATED);
        assertThat(outcome.object().resourceVersion()).isGreaterThan(created.resourceVersion());
        assertThat(get("default", "a").meta().label("color")).isEqualTo("blue");
    }

    @Test
    void anUpdateThatChangesNothingWritesNothing() {
        ApiObject created = create("default", "a", "red");

        UpdateOutcome outcome = paint("default", "a", "red");

        assertThat(outcome.effect()).isEqualTo(UpdateOutcome.Effect.UNCHANGED);
        assertThat(outcome.object().resourceVersion()).isEqualTo(created.resourceVersion());
        assertThat(store().currentRevision()).isEqualTo(created.resourceVersion());
    }

    @Test
    void anUpdateThatLostARaceIsDecidedAgainOnTheNewerState() {
        create("default", "a", "red");
        List<String> seen = new ArrayList<>();

        store().guaranteedUpdate(
                        name("default", "a"),
                        current -> {
                            String color =
                                    String.valueOf(current.orElseThrow().meta().label("color"));
                            seen.add(color);
                            if (seen.size() == 1) {
                                paint("default", "a", "blue");
                            }
                            return new ObjectUpdate.Decision.Write(
                                    painted(current.orElseThrow(), color + "ish"));
                        });

        assertThat(seen).containsExactly("red", "blue");
        assertThat(get("default", "a").meta().label("color")).isEqualTo("blueish");
    }

    @Test
    void aDeletedObjectIsGoneAndItsLastStateHasTheRevisionOfTheDeletion() {
        ApiObject created = create("default", "a", "red");

        ApiObject last = deleteFrom(store(), name("default", "a"));

        assertThat(last.resourceVersion()).isGreaterThan(created.resourceVersion());
        assertThat(last.meta().label("color")).isEqualTo("red");
        assertThat(store().get(name("default", "a"), MOST_RECENT)).isEmpty();
    }

    @Test
    void anUpdateThatThrowsDoesNothing() {
        create("default", "a", "red");

        assertThatThrownBy(() ->
                        store().guaranteedUpdate(
                                        name("default", "a"),
                                        current -> {
                                            throw ApiErrors.modified(TYPE.resource(), "a");
                                        }))
                .isInstanceOf(ApiException.class);
        assertThat(store().get(name("default", "a"), MOST_RECENT)).isPresent();
    }

    @Test
    void aListIsInTheOrderOfKeysAndSeesEveryWriteBeforeIt() {
        create("default", "b", "red");
        create("another", "z", "red");
        ApiObject last = create("default", "a", "blue");

        ObjectPage page = store().list(ListQuery.mostRecent(SelectionPredicate.EVERYTHING));

        assertThat(names(page)).containsExactly("another/z", "default/a", "default/b");
        assertThat(page.resourceVersion()).isGreaterThanOrEqualTo(last.resourceVersion());
    }

    @Test
    void aListOfANamespaceHasNoOtherNamespacesObjects() {
        create("default", "a", "red");
        create("default-two", "b", "red");

        assertThat(
                        names(
                                store().list(
                                                ListQuery.mostRecent(
                                                        SelectionPredicate.namespace("default")))))
                .containsExactly("default/a");
    }

    @Test
    void aListOfAnEmptyTypeHasARevisionToo() {
        ObjectPage page = store().list(ListQuery.mostRecent(SelectionPredicate.EVERYTHING));

        assertThat(page.items()).isEmpty();
        assertThat(page.resourceVersion()).isPositive();
    }

    @Test
    void selectorsChooseByLabelAndField() {
        create("default", "a", "red");
        create("default", "b", "blue");
        create("default", "c", "red");

        assertThat(names(list("color=red", ""))).containsExactly("default/a", "default/c");
        assertThat(names(list("color!=red", ""))).containsExactly("default/b");
        assertThat(names(list("", "metadata.name=b"))).containsExactly("default/b");
    }

    @Test
    void pagesShowOneRevisionWhateverIsWrittenBetweenThem() {
        for (String each : List.of("a", "b", "c", "d", "e")) {
            create("default", each, "red");
        }
        ObjectPage first = store().list(page(2, ""));
        deleteFrom(store(), name("default", "d"));
        create("default", "cc", "red");

        ObjectPage second = store().list(page(2, first.continueToken()));
        ObjectPage third = store().list(page(2, second.continueToken()));

        assertThat(names(first)).containsExactly("default/a", "default/b");
        assertThat(first.remainingItemCount()).hasValue(3);
        assertThat(names(second)).containsExactly("default/c", "default/d");
        assertThat(names(third)).containsExactly("default/e");
        assertThat(third.continueToken()).isEmpty();
        assertThat(third.resourceVersion()).isEqualTo(first.resourceVersion());
    }

    @Test
    void everyNameCanEndAPage() {
        List<String> inKeyOrder =
                List.of("...", "a..b", "b..", "c d?#", "q\"\\", "é", "ｚ", "🚢", "🚢z");
        inKeyOrder.forEach(each -> create("default", each, "red"));

        for (int limit = 1; limit < inKeyOrder.size(); limit++) {
            List<String> listed = new ArrayList<>();
            String token = "";
            do {
                ObjectPage next = store().list(page(limit, token));
                next.items().forEach(item -> listed.add(item.name().name()));
                token = next.continueToken();
            } while (!token.isEmpty());
            assertThat(listed).as("pages of %d", limit).isEqualTo(inKeyOrder);
        }
    }

    @Test
    void aPageAfterCompactionIsExpiredAndOffersToGoOnWithoutConsistency() {
        create("default", "a", "red");
        create("default", "b", "red");
        ObjectPage first = store().list(page(1, ""));
        create("default", "c", "red");
        compact();

        ApiStatus expired = refusalOf(() -> store().list(page(1, first.continueToken())));
        assertThat(expired.reason()).isEqualTo("Expired");
        ObjectPage rest = store().list(page(0, expired.continueToken()));
        assertThat(names(rest)).containsExactly("default/b", "default/c");
        assertThat(rest.resourceVersion()).isGreaterThan(first.resourceVersion());
    }

    @Test
    void anExactListShowsTheStateOfThatRevision() {
        ApiObject first = create("default", "a", "red");
        create("default", "b", "red");

        ObjectPage page =
                store().list(
                                new ListQuery(
                                        SelectionPredicate.EVERYTHING,
                                        new ReadVersion.Exact(first.resourceVersion()),
                                        0,
                                        ""));

        assertThat(names(page)).containsExactly("default/a");
        assertThat(page.resourceVersion()).isEqualTo(first.resourceVersion());
    }

    @Test
    void aWatchTellsWhatHappensAfterItsRevision() throws InterruptedException {
        ApiObject before = create("default", "a", "red");

        try (ObjectWatch watch =
                watchAfter(before.resourceVersion(), SelectionPredicate.EVERYTHING)) {
            create("default", "b", "red");
            paint("default", "b", "blue");
            ApiObject last = deleteFrom(store(), name("default", "b"));

            assertThat(next(watch)).isEqualTo("ADDED default/b red");
            assertThat(next(watch)).isEqualTo("MODIFIED default/b blue");
            assertThat(watch.next())
                    .isInstanceOfSatisfying(
                            WatchSignal.Changed.class,
                            deleted -> {
                                assertThat(deleted.type()).isEqualTo(ChangeType.DELETED);
                                assertThat(deleted.object().meta().label("color"))
                                        .isEqualTo("blue");
                                assertThat(deleted.object().resourceVersion())
                                        .isEqualTo(last.resourceVersion());
                            });
        }
    }

    @Test
    void aWatchWithStateTellsTheStateThenItsEndThenChanges() throws InterruptedException {
        create("default", "a", "red");
        WatchQuery query =
                new WatchQuery(
                        SelectionPredicate.EVERYTHING,
                        new WatchQuery.Start.WithState(MOST_RECENT, true),
                        true,
                        LIFETIME);

        try (ObjectWatch watch = store().watch(query)) {
            create("default", "b", "red");

            assertThat(next(watch)).isEqualTo("ADDED default/a red");
            assertThat(watch.next())
                    .isInstanceOfSatisfying(
                            WatchSignal.Bookmark.class,
                            bookmark -> assertThat(bookmark.initialEventsEnd()).isTrue());
            assertThat(nextChange(watch)).isEqualTo("ADDED default/b red");
        }
    }

    @Test
    void anObjectThatLeavesASelectionIsDeletedAndOneThatEntersIsAdded()
            throws InterruptedException {
        ApiObject before = create("default", "a", "red");
        SelectionPredicate red =
                new SelectionPredicate(
                        "default",
                        Optional.empty(),
                        LabelSelector.parse("color=red"),
                        FieldSelector.EVERYTHING);

        try (ObjectWatch watch = watchAfter(before.resourceVersion(), red)) {
            UpdateOutcome left = paint("default", "a", "blue");
            paint("default", "a", "green");
            paint("default", "a", "red");

            assertThat(watch.next())
                    .isInstanceOfSatisfying(
                            WatchSignal.Changed.class,
                            deleted -> {
                                assertThat(deleted.type()).isEqualTo(ChangeType.DELETED);
                                assertThat(deleted.object().meta().label("color")).isEqualTo("red");
                                assertThat(deleted.object().resourceVersion())
                                        .isEqualTo(left.object().resourceVersion());
                            });
            assertThat(next(watch)).isEqualTo("ADDED default/a red");
        }
    }

    @Test
    void aWatchEndsByItselfWhenItsLifetimeIsOver() throws InterruptedException {
        WatchQuery query =
                new WatchQuery(
                        SelectionPredicate.EVERYTHING,
                        new WatchQuery.Start.Now(),
                        false,
                        Duration.ofMillis(50));

        try (ObjectWatch watch = store().watch(query)) {
            assertThat(watch.next()).isInstanceOf(WatchSignal.Ended.class);
        }
    }

    @Test
    void pagesOfLargeObjectsEndEarlyAndLoseNothing() {
        List<String> all = IntStream.range(10, 34).mapToObj(i -> "n" + i).toList();
        all.forEach(name -> create("default", name, "x".repeat(450_000)));
        // A cache has no such limit for the pages that it serves itself.
        var exact = new ReadVersion.Exact(store().currentRevision());

        ObjectPage first = store().list(new ListQuery(page(1, "").selection(), exact, 1, ""));
        ObjectPage second = store().list(page(500, first.continueToken()));
        ObjectPage third = store().list(page(500, second.continueToken()));

        assertThat(second.continueToken()).isNotEmpty();
        assertThat(third.continueToken()).isEmpty();
        assertThat(
                        Stream.of(first, second, third)
                                .flatMap(each -> each.items().stream())
                                .map(each -> each.name().name()))
                .containsExactlyElementsOf(all);
    }

    protected ApiObject create(String namespace, String name, String color) {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        object.put("kind", "ConfigMap").put("apiVersion", "v1");
        object.putObject("metadata")
                .put("name", name)
                .put("namespace", namespace)
                .putObject("labels")
                .put("color", color);
        return store().create(name(namespace, name), object);
    }

    protected UpdateOutcome paint(String namespace, String name, String color) {
        return store().guaranteedUpdate(
                        name(namespace, name),
                        current ->
                                new ObjectUpdate.Decision.Write(
                                        painted(current.orElseThrow(), color)));
    }

    protected ObjectWatch watchAfter(long revision, SelectionPredicate selection) {
        return store().watch(
                        new WatchQuery(
                                selection, new WatchQuery.Start.After(revision), false, LIFETIME));
    }

    protected static NamespacedName name(String namespace, String name) {
        return new NamespacedName(namespace, name);
    }

    protected static List<String> names(ObjectPage page) {
        return page.items().stream().map(object -> object.name().path()).toList();
    }

    protected static String next(ObjectWatch watch) throws InterruptedException {
        return watch.next() instanceof WatchSignal.Changed(ChangeType type, ApiObject object, _)
                ? type + " " + object.name() + " " + object.meta().label("color")
                : "no change";
    }

    private ApiObject get(String namespace, String name) {
        return store().get(name(namespace, name), MOST_RECENT).orElseThrow();
    }

    /// Skips bookmarks, which a store may send at any time.
    private static String nextChange(ObjectWatch watch) throws InterruptedException {
        String change = next(watch);
        while (change.equals("no change")) {
            change = next(watch);
        }
        return change;
    }

    private ObjectPage list(String labels, String fields) {
        SelectionPredicate selection =
                new SelectionPredicate(
                        "default",
                        Optional.empty(),
                        LabelSelector.parse(labels),
                        FieldSelector.parse(fields));
        return store().list(ListQuery.mostRecent(selection));
    }

    private static ListQuery page(long limit, String token) {
        return new ListQuery(SelectionPredicate.namespace("default"), MOST_RECENT, limit, token);
    }

    protected static ObjectNode painted(ApiObject object, String color) {
        ObjectNode copy = object.copy();
        ObjectMeta.of(copy).writable().withObjectProperty("labels").put("color", color);
        return copy;
    }
}
