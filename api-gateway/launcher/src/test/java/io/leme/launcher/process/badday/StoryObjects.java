package io.leme.launcher.process.badday;

import static io.leme.fixtures.Eventually.eventually;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.codec.patch.PatchType;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The objects of one story as the watches have reported them, and the requests that change them.
/// The names of its cluster-scoped objects contain that of its namespace.
///
/// Threads: any.
final class StoryObjects {
    static final ApiKind ATTACHMENT =
            ApiKind.v1("storage.k8s.io", "VolumeAttachment", "volumeattachments");
    static final ApiKind DEFINITION =
            ApiKind.v1(
                    "apiextensions.k8s.io",
                    "CustomResourceDefinition",
                    "customresourcedefinitions");
    static final ApiKind WEBHOOK =
            ApiKind.v1(
                    "admissionregistration.k8s.io",
                    "ValidatingWebhookConfiguration",
                    "validatingwebhookconfigurations");

    private static final YAMLMapper YAML = new YAMLMapper();

    /// Generated suffixes and hashes have no vowels.
    private static final Pattern GENERATED = Pattern.compile("-[0-9a-z&&[^aeiou]]{5,}\\b");

    final String namespace;
    final ApiClient api;

    private final Map<String, KubeObject> byUid = new ConcurrentHashMap<>();

    /// Also of deleted objects, because references outlive them.
    private final Map<String, Integer> birthRounds = new ConcurrentHashMap<>();

    private final AtomicBoolean changed = new AtomicBoolean();
    private volatile int round;

    StoryObjects(String namespace, ApiClient api) {
        this.namespace = namespace;
        this.api = api;
    }

    ApiKind customKind() {
        return ApiKind.v1(namespace + ".example.com", "App", "apps");
    }

    /// From 1; 0 during the set-up.
    int round() {
        return round;
    }

    void begin(int nextRound) {
        round = nextRound;
        markChanged();
    }

    void put(KubeObject object) {
        birthRounds.putIfAbsent(object.uid(), round);
        byUid.put(object.uid(), object);
        markChanged();
    }

    void remove(KubeObject object) {
        byUid.remove(object.uid());
        markChanged();
    }

    void markChanged() {
        changed.set(true);
    }

    /// Whether anything has changed since the last call.
    boolean takeChange() {
        return changed.getAndSet(false);
    }

    Stream<KubeObject> all() {
        return List.copyOf(byUid.values()).stream();
    }

    Stream<KubeObject> of(ApiKind... kinds) {
        List<ApiKind> wanted = List.of(kinds);
        return all().filter(each -> wanted.contains(each.kind()));
    }

    /// Those that are not terminating.
    Stream<KubeObject> staying(ApiKind... kinds) {
        return of(kinds).filter(each -> !each.isTerminating());
    }

    Optional<KubeObject> find(ApiKind kind, String name) {
        return of(kind).filter(each -> each.name().equals(name)).findAny();
    }

    int birthRound(String uid) {
        return birthRounds.getOrDefault(uid, -1);
    }

    /// A name that is the same in each run. It ends with the round of the object's creation, so
    /// that a replacement does not pass for the original.
    String id(KubeObject object) {
        return id(object.objectReference());
    }

    String id(JsonNode reference) {
        String kind = reference.path("kind").asText();
        if (kind.equals(ATTACHMENT.kind())) {
            // Whether it outlasts the replacement of a pod on the same node is a race.
            return kind;
        }
        return kind.replace("Persistent", "")
                + "/"
                + shorten(reference.path("name").asText())
                + "@"
                + birthRound(reference.path("uid").asText());
    }

    String shorten(String name) {
        return GENERATED.matcher(name.replace(namespace + "-", "")).replaceAll("-*");
    }

    KubeObject create(ApiKind kind, String name, String yaml) {
        return api.create(kind, object(kind, namespace, name, yaml));
    }

    KubeObject createClusterScoped(ApiKind kind, String name, String yaml) {
        return api.create(kind, object(kind, "", name, yaml));
    }

    void merge(KubeObject object, String subresource, String yaml) {
        api.send(
                new ApiRequest.Patch(
                        object.kind(),
                        object.key(),
                        subresource,
                        PatchType.MERGE_PATCH,
                        yaml(yaml)));
    }

    /// Changes the current state of an object, whoever else writes it.
    void edit(KubeObject object, Consumer<ObjectNode> change) {
        eventually(() -> {
            try {
                api.reread(object).ifPresent(current -> api.update(current, change));
                return true;
            } catch (ApiException refusal) {
                refusal.throwUnless(StatusReason.CONFLICT);
                return false;
            }
        });
    }

    static Consumer<ObjectNode> finalizer(String name, boolean present) {
        return object -> {
            List<String> finalizers = new ArrayList<>(ObjectMeta.of(object).finalizers());
            finalizers.remove(name);
            if (present) {
                finalizers.add(name);
            }
            ObjectMeta.of(object).setFinalizers(finalizers);
        };
    }

    static ObjectNode object(ApiKind kind, String namespace, String name, String yaml) {
        ObjectNode object =
                yaml(yaml).put("apiVersion", kind.apiVersion()).put("kind", kind.kind());
        ObjectMeta.of(object).set("namespace", namespace);
        ObjectMeta.of(object).set("name", name);
        return object;
    }

    static ObjectNode yaml(String text) {
        try {
            return (ObjectNode) YAML.readTree(text);
        } catch (IOException broken) {
            throw new AssertionError(text, broken);
        }
    }
}
