package io.leme.gateway.registry.memory;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.DeleteOutcome;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.ResourceDefinitionBuilder;
import io.leme.gateway.registry.ResourceList;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.codec.patch.ObjectPatch;
import io.leme.machinery.codec.patch.PatchConflictException;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.RandomSuffix;
import io.leme.machinery.meta.RandomUuid;
import io.leme.machinery.meta.format.NameRules;
import io.leme.machinery.meta.option.ApiDeleteOptions;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.FieldError;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The verbs of a [MemoryKind]. Of the metadata, a client sets the name, labels and annotations.
///
/// Threads: any; one verb runs at a time.
public final class MemoryResource<S> implements Resource {
    private static final int MAX_OBJECT_BYTES = 64 * 1024;
    private static final String NAME = "metadata.name";

    private final MemoryKind<S> kind;
    private final ResourceDefinition definition;
    private final InstantSource clock;
    private final RandomGenerator random;
    private final Map<String, Held<S>> objects = new TreeMap<>();
    private long version = 1;

    /// @param object without a status
    private record Held<S>(ApiObject object, S spec, MemoryKind.Running running) {
        ApiObject shown() {
            ObjectNode tree = object.copy();
            tree.set("status", running.status());
            return ApiObject.own(tree, object.resourceVersion());
        }
    }

    /// @param random for generated names and uids
    public MemoryResource(MemoryKind<S> kind, InstantSource clock, RandomGenerator random) {
        this.kind = kind;
        this.definition = kind.definition();
        this.clock = clock;
        this.random = random;
    }

    /// The beginning of the definition of a kind in [MemoryKind#SIMULATION].
    public static ResourceDefinitionBuilder describe(String plural, String kind) {
        return new ResourceDefinitionBuilder(MemoryKind.SIMULATION, plural, kind)
                .clusterScoped()
                .verbs("create", "delete", "deletecollection", "get", "list", "patch", "update");
    }

    @Override
    public ResourceDefinition definition() {
        return definition;
    }

    @Override
    public synchronized ApiObject get(NamespacedName name, String resourceVersion) {
        return existing(name.name()).shown();
    }

    @Override
    public synchronized ResourceList list(String namespace, ListOptions options) {
        options.fieldSelector().requireOnly(NAME);
        return ResourceList.whole(
                definition,
                version,
                objects.values().stream()
                        .map(Held::shown)
                        .filter(each -> options.labelSelector().matches(each::label))
                        .filter(each -> options.fieldSelector().matches(_ -> each.name().name()))
                        .toList());
    }

    @Override
    public synchronized ApiObject create(
            RequestContext context, String namespace, ObjectNode object, WriteOptions options) {
        ObjectMeta meta = ObjectMeta.of(requireMetadata(object));
        if (meta.name().isEmpty() && !meta.generateName().isEmpty()) {
            meta.set("name", meta.generateName() + RandomSuffix.of(random));
        }
        if (objects.containsKey(meta.name())) {
            throw ApiErrors.alreadyExists(resource(), meta.name());
        }
        if (objects.size() >= kind.maxObjects()) {
            String why = "there are %d already, which is the limit".formatted(objects.size());
            throw ApiErrors.forbidden(resource(), meta.name(), why);
        }
        meta.set("uid", RandomUuid.of(random).toString());
        meta.set("creationTimestamp", KubernetesTime.seconds(clock.instant()));
        return store(object, null, options);
    }

    @Override
    public synchronized Written update(
            RequestContext context,
            NamespacedName name,
            String subresource,
            ObjectNode object,
            WriteOptions options) {
        ObjectMeta meta = requireName(object, name);
        Held<S> before = existing(name.name());
        ObjectMeta old = before.object().meta();
        if (!List.of("", old.resourceVersion()).contains(meta.resourceVersion())) {
            throw ApiErrors.modified(resource(), name.name());
        }
        meta.set("uid", old.uid());
        meta.set("creationTimestamp", old.metadata().path("creationTimestamp").asText());
        return new Written(store(object, before, options), false);
    }

    @Override
    public synchronized Written patch(
            RequestContext context,
            NamespacedName name,
            String subresource,
            ObjectPatch patch,
            WriteOptions options) {
        try {
            ObjectNode patched = patch.apply(existing(name.name()).object().tree());
            return update(context, name, subresource, patched, options);
        } catch (PatchConflictException unfit) {
            throw ApiErrors.notApplicable();
        }
    }

    /// Fields have no managers, so the configuration replaces the object.
    @Override
    public synchronized Written apply(
            RequestContext context,
            NamespacedName name,
            String subresource,
            ObjectNode configuration,
            WriteOptions options) {
        if (objects.containsKey(requireName(configuration, name).name())) {
            return update(context, name, subresource, configuration, options);
        }
        context.creation().run();
        return new Written(create(context, "", configuration, options), true);
    }

    @Override
    public synchronized DeleteOutcome delete(
            RequestContext context, NamespacedName name, ApiDeleteOptions options) {
        Held<S> held = existing(name.name());
        ApiObject last = held.shown();
        if (!options.preconditions().uid().stream().allMatch(last.meta().uid()::equals)
                || !options.preconditions().resourceVersion().stream()
                        .allMatch(last.meta().resourceVersion()::equals)) {
            throw ApiErrors.conflict(resource(), name.name(), "a precondition does not hold");
        }
        if (!options.dryRun()) {
            objects.remove(name.name());
            version++;
            held.running().stop();
        }
        return new DeleteOutcome.LastState(last);
    }

    @Override
    public synchronized ResourceList deleteCollection(
            RequestContext context,
            String namespace,
            ListOptions selection,
            ApiDeleteOptions options) {
        options.requireValidForCollection();
        ResourceList listed = list(namespace, selection);
        listed.items().forEach(each -> delete(context, each.name(), options));
        return listed;
    }

    private ApiObject store(ObjectNode object, @Nullable Held<S> before, WriteOptions options) {
        object.remove("status");
        S spec = validated(object);
        if (options.dryRun()) {
            return ApiObject.own(object, 0);
        }
        String name = ObjectMeta.of(object).name();
        MemoryKind.Running running;
        if (before != null && before.spec().equals(spec)) {
            running = before.running();
        } else {
            running = kind.start(name, spec);
            if (before != null) {
                before.running().stop();
            }
        }
        var held = new Held<>(ApiObject.own(object, ++version), spec, running);
        objects.put(name, held);
        return held.shown();
    }

    private S validated(ObjectNode object) {
        if (JsonText.compact(object).length > MAX_OBJECT_BYTES) {
            throw ApiErrors.tooLarge("the limit of this kind is " + MAX_OBJECT_BYTES + " bytes");
        }
        List<FieldError> errors = new ArrayList<>();
        var root = new StrictField("", object, errors::add);
        root.only("apiVersion", "kind", "metadata", "spec", "status");
        if (!GroupVersionKind.of(object).equals(definition.kind())) {
            root.at("kind").invalid("kind and apiVersion can't change");
        }
        validateMetadata(root.at("metadata"));
        S spec = kind.parse(root.at("spec"));
        if (!errors.isEmpty()) {
            String name = ObjectMeta.of(object).name();
            throw ApiErrors.invalid(definition.kind().groupKind(), name, errors);
        }
        return spec;
    }

    private static void validateMetadata(StrictField metadata) {
        metadata.only(
                "name",
                "generateName",
                "labels",
                "annotations",
                "uid",
                "resourceVersion",
                "creationTimestamp");
        StrictField name = metadata.at("name");
        if (name.isPresent()) {
            NameRules.dnsSubdomain(name.text()).forEach(name::invalid);
        } else {
            name.required("name or generateName is required");
        }
        for (StrictField map : List.of(metadata.at("labels"), metadata.at("annotations"))) {
            JsonNode value = map.value();
            if (map.isPresent()
                    && !(value.isObject() && value.valueStream().allMatch(JsonNode::isTextual))) {
                map.invalid("must be a map of strings");
            }
        }
    }

    /// Tools such as Helm put a namespace on all objects.
    private static ObjectNode requireMetadata(ObjectNode object) {
        if (!(object.path("metadata") instanceof ObjectNode metadata)) {
            throw ApiErrors.badRequest("metadata must be an object with a name");
        }
        metadata.remove("namespace");
        return object;
    }

    private static ObjectMeta requireName(ObjectNode object, NamespacedName name) {
        ObjectMeta meta = ObjectMeta.of(requireMetadata(object));
        if (!meta.name().equals(name.name())) {
            throw ApiErrors.badRequest(
                    "the name of the object (%s) does not match the name on the URL (%s)"
                            .formatted(meta.name(), name.name()));
        }
        return meta;
    }

    private Held<S> existing(String name) {
        Held<S> held = objects.get(name);
        if (held == null) {
            throw ApiErrors.notFound(resource(), name);
        }
        return held;
    }

    private GroupResource resource() {
        return definition.resource().groupResource();
    }
}
