package io.leme.gateway.kind.custom;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.ConvertedObjects;
import io.leme.gateway.registry.VersionConversion;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.memory.RequestMemory;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.GroupVersionKind;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/// The conversion strategy `Webhook`. Only objects in another version are sent to the webhook, and
/// those of a list in batches, because the trees of a request and its response are held at once.
///
/// @param served the served `apiVersion`, such as `group/v1`
/// @param stored the storage version; older objects may be stored in another one
record WebhookConversion(ConversionWebhookClient webhook, String served, String stored)
        implements VersionConversion {
    private static final String FIELD = "apiVersion";
    private static final int BATCH_BYTES = 512 * 1024;

    /// For each byte of a batch: two trees, and the texts of request and response.
    private static final long WORKSPACE_FACTOR = 16;

    @Override
    public GroupVersionKind storedKind(GroupVersionKind own) {
        return GroupVersion.parse(stored).kind(own.kind());
    }

    @Override
    public ApiObject toServed(ApiObject object) {
        return convert(List.of(object)).getFirst();
    }

    @Override
    public List<ApiObject> allToServed(List<ApiObject> objects) {
        var converted = new ConvertedObjects();
        int next = 0;
        while (next < objects.size()) {
            int first = next;
            long bytes = 0;
            for (; next < objects.size() && bytes < BATCH_BYTES; next++) {
                bytes += isOther(objects.get(next)) ? objects.get(next).json().length : 0;
            }
            RequestMemory.requireWorkspace(WORKSPACE_FACTOR * bytes);
            List<ApiObject> batch = objects.subList(first, next);
            Iterator<ApiObject> results = convert(batch).iterator();
            batch.forEach(each -> converted.add(each, results.next()));
        }
        return converted.finish();
    }

    /// Charges nothing, because it also converts the results of writes.
    private List<ApiObject> convert(List<ApiObject> objects) {
        List<ObjectNode> others =
                objects.stream().filter(this::isOther).map(ApiObject::tree).toList();
        if (others.isEmpty()) {
            return objects;
        }
        Iterator<ObjectNode> converted = webhook.convert(others, served).iterator();
        List<ApiObject> result = new ArrayList<>();
        for (ApiObject object : objects) {
            result.add(
                    isOther(object)
                            ? ApiObject.own(converted.next(), object.resourceVersion())
                            : object);
        }
        return result;
    }

    @Override
    public boolean mayBlock() {
        return true;
    }

    private boolean isOther(ApiObject object) {
        return !object.apiVersion().equals(served);
    }

    @Override
    public ObjectNode toStored(ObjectNode object) {
        return object.path(FIELD).asText("").equals(stored)
                ? object
                : webhook.convert(List.of(object), stored).getFirst();
    }
}
