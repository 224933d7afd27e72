package io.leme.machinery.apiclient;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.view.ClaimView;
import io.leme.machinery.view.Condition;
import io.leme.machinery.view.NodeView;
import io.leme.machinery.view.PodView;
import io.leme.machinery.view.ServiceView;
import io.leme.machinery.view.VolumeView;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// An object as the API has returned it, without its managed fields. It is immutable: the trees
/// that its methods return must not be changed, except for that of [#copy]. An absent field reads
/// as a missing node or as empty text.
public final class KubeObject {
    private final ApiKind kind;
    private final ObjectNode tree;
    private final JsonNode metadata;
    private final NamespacedName key;
    private final long resourceVersion;
    private final Optional<OwnerReference> controller;

    /// @param tree must not be changed from now on
    public KubeObject(ApiKind kind, ObjectNode tree) {
        this.kind = kind;
        this.tree = withoutManagedFields(tree);
        this.metadata = this.tree.path("metadata");
        this.key = NamespacedName.of(ObjectMeta.of(tree));
        this.resourceVersion = metadata.path("resourceVersion").asLong(0);
        this.controller = controllerOf(metadata);
    }

    /// Managed fields are a third of a pod, and an update that leaves them out keeps them.
    private static ObjectNode withoutManagedFields(ObjectNode tree) {
        if (!(tree.path("metadata") instanceof ObjectNode metadata)
                || !metadata.has("managedFields")) {
            return tree;
        }
        ObjectNode shallow = tree.objectNode().setAll(tree);
        shallow.putObject("metadata").<ObjectNode>setAll(metadata).remove("managedFields");
        return shallow;
    }

    private static Optional<OwnerReference> controllerOf(JsonNode metadata) {
        for (JsonNode entry : metadata.path("ownerReferences")) {
            if (entry.path("controller").asBoolean()) {
                return Optional.of(OwnerReference.of(entry));
            }
        }
        return Optional.empty();
    }

    public ApiKind kind() {
        return kind;
    }

    public NamespacedName key() {
        return key;
    }

    public String name() {
        return key.name();
    }

    public String namespace() {
        return key.namespace();
    }

    public String uid() {
        return metadata.path("uid").asText("");
    }

    public long resourceVersion() {
        return resourceVersion;
    }

    public long generation() {
        return metadata.path("generation").asLong(0);
    }

    public Instant created() {
        return meta().creationTimestamp().orElse(Instant.EPOCH);
    }

    /// Whether the object has a deletion timestamp.
    public boolean isTerminating() {
        return metadata.has("deletionTimestamp");
    }

    /// Null if the object does not have the label.
    public @Nullable String label(String name) {
        return metadata.path("labels").path(name).textValue();
    }

    public JsonNode labels() {
        return metadata.path("labels");
    }

    public Optional<String> annotation(String name) {
        return Optional.ofNullable(metadata.path("annotations").path(name).textValue());
    }

    public boolean matches(LabelSelector selector) {
        return selector.matches(this::label);
    }

    /// The selector of a workload, a service or a disruption budget. The kinds of the core group
    /// have a plain map of labels.
    public LabelSelector podSelector() {
        JsonNode selector = spec().path("selector");
        return kind.group().isEmpty()
                ? LabelSelector.ofLabels(selector)
                : LabelSelector.ofObject(selector);
    }

    /// The owner that controls this object.
    public Optional<OwnerReference> controller() {
        return controller;
    }

    public boolean isControlledBy(KubeObject owner) {
        return controller.isPresent() && controller.get().uid().equals(owner.uid());
    }

    /// The reference by which other objects name this one as their owner.
    public OwnerReference reference() {
        return new OwnerReference(kind.apiVersion(), kind.kind(), name(), uid());
    }

    /// The reference by which a field such as `claimRef` names this object.
    public ObjectNode objectReference() {
        return tree.objectNode()
                .put("kind", kind.kind())
                .put("namespace", namespace())
                .put("name", name())
                .put("uid", uid())
                .put("apiVersion", kind.apiVersion())
                .put("resourceVersion", meta().resourceVersion());
    }

    /// Only for reading.
    public ObjectMeta meta() {
        return ObjectMeta.of(tree);
    }

    public JsonNode metadata() {
        return metadata;
    }

    public JsonNode spec() {
        return tree.path("spec");
    }

    public JsonNode status() {
        return tree.path("status");
    }

    public Condition condition(String type) {
        return Condition.find(status(), type);
    }

    public PodView asPod() {
        return new PodView(tree);
    }

    public NodeView asNode() {
        return new NodeView(tree);
    }

    public ServiceView asService() {
        return new ServiceView(spec());
    }

    public ClaimView asClaim() {
        return new ClaimView(tree);
    }

    public VolumeView asVolume() {
        return new VolumeView(tree);
    }

    public ObjectNode tree() {
        return tree;
    }

    /// A tree that the caller may change.
    public ObjectNode copy() {
        return tree.deepCopy();
    }

    /// A status that the caller may change; an empty one if the object has none.
    public ObjectNode copyOfStatus() {
        return status() instanceof ObjectNode status ? status.deepCopy() : tree.objectNode();
    }

    /// The same object in less memory, for those that keep many.
    public KubeObject compact() {
        return new KubeObject(kind, (ObjectNode) CompactTree.of(tree));
    }

    /// An estimate of the memory that this object takes when it is [#compact].
    public long heapBytes() {
        return CompactTree.heapBytes(tree);
    }

    @Override
    public String toString() {
        return kind.kind() + " " + key;
    }
}
