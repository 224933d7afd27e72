package io.leme.gateway.registry.generic;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionChain;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.kind.BuiltInKinds;
import io.leme.gateway.kind.SystemObjectsBootstrap;
import io.leme.gateway.kind.network.ServiceNetwork;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.ObjectStores;
import io.leme.gateway.storage.ObjectUpdate;
import io.leme.gateway.storage.keyed.HeapKeySpace;
import io.leme.gateway.storage.keyed.KeyObjectStore;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.codec.schema.ProtobufSchemas;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.status.ApiException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;

/// The built-in kinds on a store of the heap, with a record of all that a write shows to its client
/// and to admission.
final class RecordingEngine implements AdmissionPlugin {
    private final HeapKeySpace keys = new HeapKeySpace();
    private final List<String> shown = new ArrayList<>();
    private final ResourceCatalog catalog;
    private Instant now = Instant.EPOCH;

    /// @param wholeTrees whether updates begin with parsed trees, on which no step takes a shortcut
    RecordingEngine(ProtobufSchemas schemas, boolean wholeTrees) {
        var dependencies =
                new ResourceDependencies(
                        new KindSchemas(schemas),
                        new AdmissionChain(List.of(this)),
                        () -> now,
                        new Random(7));
        ObjectStores stores =
                type -> {
                    var store = new KeyObjectStore(keys, type, System::nanoTime);
                    return wholeTrees ? withWholeTrees(store) : store;
                };
        catalog =
                BuiltInKinds.serve(dependencies, stores, ServiceNetwork.STANDARD, Map.of())
                        .catalog();
        new SystemObjectsBootstrap(catalog).run();
    }

    /// A request.
    interface Write {
        ApiObject send(Resource resource, RequestContext context);
    }

    Resource resource(GroupVersionResource resource) {
        return catalog.find(resource).orElseThrow();
    }

    /// @return the objects of admission, the warnings, and last the response
    List<String> send(GroupVersionResource resource, Write write) {
        now = now.plusSeconds(1);
        shown.clear();
        try {
            ApiObject written =
                    write.send(resource(resource), new RequestContext(User.GATEWAY, shown::add));
            shown.add(new String(written.json(), StandardCharsets.UTF_8));
        } catch (ApiException refusal) {
            shown.add(refusal.status().toJson().toString());
        }
        return List.copyOf(shown);
    }

    /// Stores an object past all rules, as a release with other rules may have.
    void store(String key, ObjectNode object) {
        long version = keys.read(key).entries().getFirst().modRevision();
        keys.put(key, JsonText.compact(object), version);
    }

    @Override
    public void mutate(AdmissionRequest request) {
        validate(request);
    }

    @Override
    public void validate(AdmissionRequest request) {
        shown.add(String.valueOf(request.object()));
    }

    private static ObjectStore withWholeTrees(ObjectStore store) {
        return (ObjectStore)
                Proxy.newProxyInstance(
                        ObjectStore.class.getClassLoader(),
                        new Class<?>[] {ObjectStore.class},
                        (_, method, arguments) -> {
                            for (int i = 0; arguments != null && i < arguments.length; i++) {
                                if (arguments[i] instanceof ObjectUpdate update) {
                                    arguments[i] = onWholeTree(update);
                                }
                            }
                            try {
                                Object result = method.invoke(store, arguments);
                                return result instanceof ObjectStore other
                                        ? withWholeTrees(other)
                                        : result;
                            } catch (InvocationTargetException failure) {
                                throw failure.getCause();
                            }
                        });
    }

    private static ObjectUpdate onWholeTree(ObjectUpdate update) {
        return current ->
                update.decide(
                        current.map(each -> ApiObject.own(parsed(each), each.resourceVersion())));
    }

    static ObjectNode parsed(ApiObject object) {
        try {
            return JsonText.parseStored(object.json());
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }
}
