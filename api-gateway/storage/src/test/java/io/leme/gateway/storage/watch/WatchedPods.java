package io.leme.gateway.storage.watch;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.StoredType;
import io.leme.gateway.storage.keyed.HeapKeySpace;
import io.leme.gateway.storage.keyed.KeyObjectStore;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.NamespacedName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/// A store of pods, the watches of a cache that follows it when told to, and a plain model of both.
final class WatchedPods implements AutoCloseable {
    private static final String PREFIX = "/registry/pods/";
    private static final StoredType TYPE =
            new StoredType(
                    new GroupResource("", "pods"),
                    new GroupVersionKind("", "v1", "Pod"),
                    PREFIX,
                    (pod, field) -> pod.at("/" + field.replace('.', '/')).asText(""));

    final AtomicLong nanos = new AtomicLong();
    final HeapKeySpace keys = new HeapKeySpace();
    final ChangeHistory history = new ChangeHistory(new AtomicLong());
    final CatchUp catchUp;
    final OpenWatches watches;

    /// Every change so far.
    final List<Write> log = new ArrayList<>();

    private final ObjectStore store = new KeyObjectStore(keys, TYPE, nanos::get);

    record Pod(NamespacedName name, String color, String node) {
        byte[] json() {
            return """
            {"kind":"Pod","apiVersion":"v1","metadata":{"name":"%s","namespace":"%s",\
            "labels":{"color":"%s"}},"spec":{"nodeName":"%s"}}\
            """
                    .formatted(name.name(), name.namespace(), color, node)
                    .getBytes(UTF_8);
        }

        ApiObject at(long revision) {
            try {
                return ApiObject.stored(name, json(), revision);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    record Write(long revision, NamespacedName name, Pod before, Pod after) {
        ObjectChange change() {
            return new ObjectChange(
                    name,
                    before == null ? null : before.at(revision - 1),
                    after == null ? null : after.at(revision),
                    revision);
        }
    }

    WatchedPods(long readBackBytes) {
        catchUp = new CatchUp(readBackBytes, nanos::get);
        watches =
                new OpenWatches(
                        new WatchedType(
                                TYPE,
                                history,
                                store,
                                each -> each,
                                store::list,
                                catchUp,
                                nanos::get),
                        _ -> {});
        watches.restartAt(keys.revision());
    }

    void put(Pod pod) {
        Write last = stateAt(keys.revision()).get(pod.name().path());
        var _ =
                keys.put(
                        PREFIX + pod.name().path(), pod.json(), last == null ? 0 : last.revision());
        log.add(new Write(keys.revision(), pod.name(), last == null ? null : last.after(), pod));
    }

    /// Deletes the pods whose path has a prefix, in one revision.
    void deleteAll(String path) {
        long revision = keys.deleteAll(PREFIX + path);
        stateAt(revision).values().stream()
                .filter(each -> each.name().path().startsWith(path))
                .forEach(each -> log.add(new Write(revision, each.name(), each.after(), null)));
    }

    /// The last write of each pod that exists at a revision, in the order of keys.
    Map<String, Write> stateAt(long revision) {
        Map<String, Write> state = new TreeMap<>();
        log.stream()
                .filter(each -> each.revision() <= revision)
                .forEach(each ->
                        state.compute(
                                each.name().path(), (_, _) -> each.after() == null ? null : each));
        return state;
    }

    /// Lets the cache follow the store up to a revision.
    void follow(long revision) {
        for (long next = history.revision() + 1; next <= revision; next++) {
            long number = next;
            List<ObjectChange> changes =
                    log.stream()
                            .filter(each -> each.revision() == number)
                            .map(Write::change)
                            .toList();
            if (changes.isEmpty()) {
                watches.advance(number);
            } else {
                watches.publish(changes, 0);
            }
        }
    }

    @Override
    public void close() {
        watches.close();
        catchUp.close();
    }
}
