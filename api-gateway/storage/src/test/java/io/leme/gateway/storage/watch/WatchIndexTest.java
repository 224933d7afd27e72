package io.leme.gateway.storage.watch;

import static io.leme.gateway.storage.StorageSamples.selection;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.gateway.storage.WatchQuery;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.NamespacedName;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WatchIndexTest {
    private final WatchedPods pods = new WatchedPods(1 << 20);
    private final AtomicInteger fieldsRead = new AtomicInteger();
    private final WatchIndex index =
            new WatchIndex((pod, _) -> {
                fieldsRead.incrementAndGet();
                return pod.at("/spec/nodeName").asText();
            });

    @AfterEach
    void close() {
        pods.close();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    ''  | color=c#                | ''
                    a   | color in (c#,d#)        | ''
                    a   | app=web,color=c#        | ''
                    a   | color in (red,c#),id=i# | ''
                    a   | key#=red                | ''
                    a   | key#                    | ''
                    a   | !color                  | ''
                    a   | color notin (red,c#)    | ''
                    a   | color=c#                | spec.nodeName=n
                    a   | color=red               | spec.nodeName=n#
                    a   | ''                      | spec.nodeName!=n
                    a   | ''                      | metadata.name=p#
                    ''  | ''                      | metadata.namespace=a#
                    a#  | color=red               | ''
                    """)
    void aChangeVisitsNoWatchOfOtherObjects(String namespace, String labels, String fields) {
        for (String each : List.of("1", "2", "3")) {
            add(
                    selection(
                            namespace.replace("#", each),
                            labels.replace("#", each),
                            fields.replace("#", each)));
        }
        CursorWatch own = add(selection("a", "app=web,color=red", ""));

        assertThat(candidates(pod("red"), pod("red"))).containsExactly(own);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "color",
                "color=red",
                "color in (red,green)",
                "color!=blue",
                "!id",
                "size>1",
                "app in (web,db),color in (red,green)",
                "!a,!b,!c,!d,!e,!f,!g,!h,!i"
            })
    void aWatchIsFoundByTheStateBeforeOrAfterUntilItIsRemoved(String labels) {
        SelectionPredicate selection = selection("a", labels, "spec.nodeName=n");
        CursorWatch watch = add(selection);

        assertThat(candidates(null, pod("red"))).containsExactly(watch);
        assertThat(candidates(pod("red"), null)).containsExactly(watch);
        assertThat(candidates(pod("red"), pod("blue"))).containsExactly(watch);
        assertThat(index.all()).containsExactly(watch);

        index.remove(watch, selection);
        fieldsRead.set(0);
        assertThat(candidates(null, pod("red"))).isEmpty();
        assertThat(fieldsRead).hasValue(0);
    }

    @Test
    void aHugeSetTakesOneEdge() {
        String others =
                IntStream.range(0, 1000).mapToObj(i -> ",c" + i).collect(Collectors.joining());
        SelectionPredicate selection = selection("", "color in (red" + others + ")", "");

        assertThat(index.add(open(), selection)).isOne();
        assertThat(candidates(null, pod("red"))).hasSize(1);
    }

    @Test
    void anUnreadableValueIsOfferedWhateverItsLabels() {
        CursorWatch watch = add(selection("a", "color=blue", ""));

        assertThat(candidates(null, pod("red").unreadable(new ApiObject.ReadError("k", "damaged"))))
                .containsExactly(watch);
    }

    private CursorWatch open() {
        return pods.watches.open(WatchQuery.everythingAfter(1), List.of(), 1);
    }

    private CursorWatch add(SelectionPredicate selection) {
        CursorWatch watch = open();
        index.add(watch, selection);
        return watch;
    }

    private List<CursorWatch> candidates(ApiObject before, ApiObject after) {
        List<CursorWatch> found = new ArrayList<>();
        index.forEachCandidate(
                new ObjectChange(new NamespacedName("a", "p"), before, after, 2), found::add);
        return found;
    }

    private static ApiObject pod(String color) {
        ObjectNode pod = new WatchedPods.Pod(new NamespacedName("a", "p"), color, "n").at(1).copy();
        pod.withObject("/metadata/labels").put("app", "web").put("size", "2");
        return ApiObject.own(pod, 1).textOnly();
    }
}
