package io.leme.gateway.storage.keyed;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.storage.ChangeFeed;
import io.leme.gateway.storage.IndexSource;
import io.leme.gateway.storage.ListQuery;
import io.leme.gateway.storage.ObjectPage;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.ObjectUpdate;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.ReadErrors;
import io.leme.gateway.storage.ReadVersion;
import io.leme.gateway.storage.StoredType;
import io.leme.gateway.storage.UpdateOutcome;
import io.leme.gateway.storage.WatchQuery;
import io.leme.gateway.storage.WritePrecondition;
import io.leme.gateway.storage.format.NewValue;
import io.leme.gateway.storage.format.ObjectValues;
import io.leme.gateway.storage.format.StorageFormat;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.WriteGuard;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// An object store on a key space. Each object has one key, `prefix + namespace/name`, which is
/// written on condition that it has not changed since it was read.
public final class KeyObjectStore implements ObjectStore {
    private static final String RESERVATION_LOST =
            "what was reserved for the object has been released; please try again";

    private final KeySpace keys;
    private final LongSupplier nanoTime;
    private final StoredType type;
    private final ObjectValues values;
    private final StorageErrors errors;
    private final PageReader pages;
    private final GuardedWriter writer;

    /// A store whose values are plain JSON.
    ///
    /// @param keys key space that contains the objects
    /// @param type type of the objects
    public KeyObjectStore(KeySpace keys, StoredType type, LongSupplier nanoTime) {
        this(keys, type, ObjectValues.ofJson(type), null, nanoTime);
    }

    /// A store that shares its values with kube-apiserver.
    public KeyObjectStore(
            KeySpace keys, StoredType type, StorageFormat format, LongSupplier nanoTime) {
        this(keys, type, format.of(type), null, nanoTime);
    }

    private KeyObjectStore(
            KeySpace keys,
            StoredType type,
            ObjectValues values,
            @Nullable WritePrecondition precondition,
            LongSupplier nanoTime) {
        this.keys = keys;
        this.nanoTime = nanoTime;
        this.type = type;
        this.values = values;
        this.errors = new StorageErrors(type.resource());
        this.pages = new PageReader(keys, type, values, errors);
        this.writer = new GuardedWriter(keys, type, errors, values, precondition);
    }

    @Override
    public Optional<ApiObject> get(NamespacedName name, ReadVersion version) {
        return read(name, version).map(this::readable);
    }

    @Override
    public Optional<ApiObject> get(NamespacedName name, ReadVersion version, ApiObject cached) {
        return read(name, version)
                .map(entry ->
                        entry.modRevision() == cached.resourceVersion()
                                        && cached.readError() == null
                                ? cached
                                : readable(entry));
    }

    private Optional<KeySpace.Entry> read(NamespacedName name, ReadVersion version) {
        KeySpace.Found found = errors.call("get", () -> keys.read(key(name)));
        pages.requireReached(version, found.revision());
        return found.first();
    }

    private ApiObject readable(KeySpace.Entry entry) {
        return ReadErrors.requireReadable(decode(entry));
    }

    @Override
    public ObjectPage list(ListQuery query) {
        return pages.read(query);
    }

    @Override
    public ApiObject create(NamespacedName name, ObjectNode object, List<WriteGuard> guards) {
        NewValue value = values.prepare(name, object, null);
        ValueWrite write =
                ValueWrite.send(
                        values,
                        key(name),
                        value,
                        bytes -> writer.create("create", name, bytes, guards));
        return switch (write.attempt()) {
            case KeySpace.Attempt.Done(long revision) -> value.at(revision);
            case KeySpace.Attempt.Lost(Optional<KeySpace.Entry> current) ->
                    throw current.isPresent()
                            ? ApiErrors.alreadyExists(type.resource(), name.name())
                            : ApiErrors.conflict(type.resource(), name.name(), RESERVATION_LOST);
        };
    }

    @Override
    public UpdateOutcome guaranteedUpdate(NamespacedName name, ObjectUpdate update) {
        return new GuaranteedUpdate(writer, name, update).run(null);
    }

    @Override
    public UpdateOutcome guaranteedUpdate(
            NamespacedName name, ApiObject cached, ObjectUpdate update) {
        return new GuaranteedUpdate(writer, name, update).run(cached);
    }

    @Override
    public void deleteUnreadable(NamespacedName name, boolean dryRun) {
        KeySpace.Entry entry =
                errors.call("delete", () -> keys.read(key(name)))
                        .first()
                        .orElseThrow(() -> missing(name));
        if (decode(entry).readError() == null) {
            throw ApiErrors.conflict(
                    type.resource(),
                    name.name(),
                    "StorageError: invalid object, Code: 4, Key: "
                            + entry.key()
                            + ", ResourceVersion: 0, AdditionalErrorMsg: unsafe deletion is not"
                            + " allowed because the object is decodable from storage");
        }
        if (!dryRun
                && errors.call(
                                "delete",
                                () -> keys.delete(entry.key(), entry.modRevision(), List.of()))
                        instanceof KeySpace.Attempt.Lost(Optional<KeySpace.Entry> newer)) {
            throw newer.isEmpty()
                    ? missing(name)
                    : ApiErrors.modified(type.resource(), name.name());
        }
    }

    @Override
    public ObjectStore withPrecondition(WritePrecondition precondition) {
        return new KeyObjectStore(keys, type, values, precondition, nanoTime);
    }

    @Override
    public void confirmDefinition() {
        writer.confirmDefinition();
    }

    @Override
    public ObjectStore at(long revision, Runnable onUnreadable) {
        var past =
                new KeyObjectStore(
                        new PastKeySpace(keys.withoutWindow(), revision),
                        type,
                        values.reportingTo(onUnreadable),
                        null,
                        nanoTime);
        past.pages.expectValuesOf(pages);
        return past;
    }

    @Override
    public ObjectWatch watch(WatchQuery query) {
        return errors.call("watch", () -> FeedWatch.open(keys, type, query, pages, nanoTime));
    }

    @Override
    public ObjectWatch follow(long revision) {
        return errors.call(
                "watch",
                () ->
                        FeedWatch.follow(
                                keys, type, pages, revision, FeedWatch.Reader.CACHE, nanoTime));
    }

    @Override
    public IndexSource indexSource() {
        return new KeyIndexSource(keys, type, pages, errors, nanoTime);
    }

    @Override
    public ChangeFeed changesAfter(long revision) {
        return errors.call("watch", () -> new PastChanges(keys, type, values, revision));
    }

    @Override
    public boolean supportsProgress() {
        return keys.supportsProgress();
    }

    @Override
    public long currentRevision() {
        return errors.call("get", () -> keys.read(type.keyPrefix())).revision();
    }

    private ApiObject decode(KeySpace.Entry entry) {
        return values.read(entry.key(), entry.value(), entry.modRevision()).object();
    }

    @Override
    public String key(NamespacedName name) {
        return type.keyPrefix() + name.path();
    }

    private ApiException missing(NamespacedName name) {
        return ApiErrors.notFound(type.resource(), name.name());
    }
}
