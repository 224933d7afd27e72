package io.leme.bench.micro;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.common.lifecycle.Closer;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.request.Query;
import io.leme.gateway.http.request.RequestInfoParser;
import io.leme.gateway.http.resource.ResourceHandler;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.StoredType;
import io.leme.gateway.storage.WatchSignal;
import io.leme.gateway.storage.format.NewValue;
import io.leme.gateway.storage.format.ObjectValues;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.BodyFormat;
import io.leme.machinery.codec.ObjectDecoder;
import io.leme.machinery.codec.ProtobufWriter;
import io.leme.machinery.codec.patch.ObjectPatch;
import io.leme.machinery.codec.patch.PatchReader;
import io.leme.machinery.codec.patch.PatchType;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.FieldValidation;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.testbed.body.BodyTemplate;
import io.leme.testbed.body.ReplicaSetPods;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

/// [GatewayParts] with the running pods of one Deployment. It has no sockets, filters or optional
/// admission plugins. One thread uses it.
final class GatewayFixture {
    static final int PODS = 500;

    private static final GroupVersionKind POD = new GroupVersionKind("", "v1", "Pod");
    private static final String NAMESPACE = "default";
    private static final RequestContext CLIENT = RequestContext.GATEWAY.audited();
    private static final WriteOptions WRITE = WriteOptions.DEFAULT.managedBy("kubelet");
    private static final WriteOptions DRY_RUN =
            new WriteOptions(true, "kubelet", FieldValidation.WARN, false);

    /// Each version of a pod has another number of this length in the message of a condition.
    private static final long FIRST_PROBE = 100_000_000_000L;

    private final List<RunningPod> pods = new ArrayList<>();
    private final GatewayParts parts;
    private final ObjectDecoder decoder;
    private final PatchReader patches;
    private final LatestValues keys;
    private final Resource resource;
    private final ObjectValues values;
    private final ObjectWatch changes;

    private long probe = FIRST_PROBE;

    /// @param value what the store has, with a placeholder for the number of the probe
    record RunningPod(ApiObject object, String key, BodyTemplate value) {}

    GatewayFixture(int podBytes, Closer closer) throws InterruptedException {
        parts = new GatewayParts(Set.of(POD.kind()), closer);
        decoder = new ObjectDecoder(parts.schemas);
        patches = new PatchReader(parts.schemas);
        resource = parts.catalog.find(new GroupVersionResource("", "v1", "pods")).orElseThrow();
        StoredType type = Objects.requireNonNull(parts.types.get(POD.kind()));
        values = parts.format.of(type);
        keys = parts.keys(type);
        keys.awaitFeed();
        changes = resource.watch(NAMESPACE, ListOptions.forWatch(Query.parse("resourceVersion=1")));
        var bodies = new ReplicaSetPods(0, podBytes, new UUID(1, 1).toString());
        for (int i = 0; i < PODS; i++) {
            NamespacedName name =
                    resource.create(CLIENT, NAMESPACE, decode(bodies.protobuf(i, i)), WRITE).name();
            var _ = patch(name, bodies.runningStatus(i, i), WRITE);
            ApiObject pod = patch(name, ReplicaSetPods.conditionPatch(FIRST_PROBE), WRITE);
            awaitCached(pod.resourceVersion());
            String key = type.keyPrefix() + name.path();
            String value =
                    new String(
                            keys.read(key).first().orElseThrow().value(), StandardCharsets.UTF_8);
            pods.add(
                    new RunningPod(
                            pod,
                            key,
                            BodyTemplate.json(value, List.of(Long.toString(FIRST_PROBE)))));
        }
    }

    RunningPod pod(int number) {
        return pods.get(number);
    }

    /// The JSON of a pod with a condition that it has never had.
    byte[] changed(RunningPod pod) {
        return pod.value().fill(Long.toString(++probe));
    }

    ObjectNode decode(byte[] protobuf) {
        return decoder.decode(BodyFormat.PROTOBUF, protobuf, POD, FieldValidation.WARN).object();
    }

    /// Computes an update of the status. It is a dry run, which ends before the encoding.
    ObjectNode update(RunningPod pod, ObjectNode body) {
        return resource.update(CLIENT, pod.object().name(), "status", body, DRY_RUN)
                .object()
                .tree();
    }

    /// Computes a patch of one condition, as a dry run.
    ObjectNode patch(RunningPod pod) {
        return patch(pod.object().name(), ReplicaSetPods.conditionPatch(++probe), DRY_RUN).tree();
    }

    private ApiObject patch(NamespacedName name, byte[] body, WriteOptions options) {
        ObjectPatch patch = patches.read(PatchType.STRATEGIC_MERGE_PATCH, body, POD);
        return resource.patch(CLIENT, name, "status", patch, options).object();
    }

    /// Takes the steps of a guaranteed update between its decision and its call of the store.
    byte[] encode(RunningPod pod, ObjectNode updated) {
        NewValue value = values.prepare(pod.object().name(), updated, null);
        if (value.isSameAs(pod.object(), null)) {
            throw new IllegalStateException("the update has changed nothing");
        }
        return values.toStorage(pod.key(), value);
    }

    /// Changes pods as another gateway would, and waits until the cache has the changes.
    void receive(int events) throws InterruptedException {
        long revision = 0;
        for (int i = 0; i < events; i++) {
            RunningPod pod = pod((int) (probe % PODS));
            revision = keys.write(pod.key(), changed(pod));
        }
        awaitCached(revision);
    }

    private void awaitCached(long revision) throws InterruptedException {
        while (changes.next() instanceof WatchSignal.Changed change) {
            if (change.object().resourceVersion() == revision) {
                return;
            }
        }
        throw new IllegalStateException("the watch of the cache has ended");
    }

    /// Opens a client's watch in protobuf, which begins after the pods have started.
    Reply.NonBlockingSource watch() {
        String path = "/api/v1/pods";
        Query query =
                Query.parse(
                        "watch=true&resourceVersion=" + pods.getLast().object().resourceVersion());
        var exchange =
                GatewayParts.exchange(
                        "GET",
                        path,
                        query,
                        "accept",
                        "application/vnd.kubernetes.protobuf",
                        new byte[0]);
        exchange.setInfo(RequestInfoParser.parse("GET", path, query));
        var handler =
                new ResourceHandler(
                        () -> parts.catalog,
                        decoder,
                        patches,
                        new ProtobufWriter(parts.schemas.builtIn()),
                        InstantSource.system(),
                        System::nanoTime);
        var source = ((Reply.Stream) handler.handle(exchange)).source().nonBlocking().orElseThrow();
        source.open(() -> {});
        return source;
    }
}
