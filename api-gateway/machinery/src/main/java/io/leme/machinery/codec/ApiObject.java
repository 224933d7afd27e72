package io.leme.machinery.codec;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.text.JsonCursor;
import io.leme.machinery.codec.text.LazyTree;
import io.leme.machinery.codec.text.TextTree;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.status.ApiErrors;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.BiFunction;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/// An immutable API object: its JSON tree, its resourceVersion and its JSON text. Tree and text are
/// created from each other on demand.
///
/// An object that was built here holds its tree, and its text is created on first use. An object
/// that was read from a store holds its text; its tree is parsed on demand and held by a weak
/// reference, because a tree takes six times the memory of its text, and lists, watches and single
/// reads send the text. Readers of a few fields use [#view], [#meta], [#label] and [#field], which
/// parse only those.
///
/// The tree has `metadata.resourceVersion` set and is never changed.
///
/// Threads: any. Fields are written without a lock, because two threads that compute the same field
/// get equal values.
public final class ApiObject {
    private static final String[] NO_FIELDS = {};
    private static final int ABSENT = -1;

    private final long resourceVersion;
    private volatile @Nullable NamespacedName name;
    private volatile @Nullable ObjectNode tree;
    private volatile @Nullable WeakReference<ObjectNode> weakTree;
    private volatile byte @Nullable [] json;
    private volatile @Nullable Completed completed;

    /// Set before the object is shared, and not passed on to the objects that are made from it.
    private @Nullable ReadError readError;

    private boolean hidesFields;

    /// Names and values of selectable fields, in turns; interned, because many objects agree.
    private volatile String[] fields = NO_FIELDS;

    /// Offsets in the text, and lengths of encodings; 0 until they are needed.
    private volatile int labelsFrom;

    private volatile int metadataFrom;
    private volatile int metadataTo;
    private volatile int protobufBytes;
    private volatile int metadataProtobufBytes;

    /// Why a stored value can't be read.
    ///
    /// @param key of the value in the store
    /// @param message contains the key, and nothing of the value
    public record ReadError(String key, String message) {}

    /// Adds default values to an object.
    @FunctionalInterface
    public interface Completion {
        /// @param tree changed in place
        /// @return whether anything was changed
        boolean complete(ObjectNode tree);
    }

    /// The cached result of a completion: null when it changed nothing. It is weak, because no
    /// budget counts a second text.
    private record Completed(Completion by, @Nullable WeakReference<ApiObject> result) {}

    private ApiObject(long resourceVersion) {
        this.resourceVersion = resourceVersion;
    }

    /// Wraps a tree that the caller must not change any more, and sets its version. Version 0 (a
    /// dry run of a create) leaves the field out.
    public static ApiObject own(ObjectNode tree, long resourceVersion) {
        ObjectMeta.of(tree)
                .set("resourceVersion", resourceVersion == 0 ? "" : Long.toString(resourceVersion));
        ApiObject object = new ApiObject(resourceVersion);
        object.tree = tree;
        return object;
    }

    /// An object that was read from a store.
    ///
    /// @param name derived from the key
    /// @param stored its compact JSON without a version; owned by this object from now on
    /// @throws IOException when the text is not an object; text that only begins like an object is
    ///   detected later, when its tree is parsed
    public static ApiObject stored(NamespacedName name, byte[] stored, long resourceVersion)
            throws IOException {
        byte[] text = StoredJson.withVersion(stored, resourceVersion);
        ApiObject object =
                text == null
                        ? own(JsonText.parseStored(stored), resourceVersion)
                        : new ApiObject(resourceVersion);
        object.name = name;
        object.json = text;
        return object;
    }

    /// An object that was just written to a store.
    ///
    /// @param tree must not be changed by the caller any more
    /// @param stored its compact JSON without a version
    public static ApiObject written(ObjectNode tree, byte[] stored, long resourceVersion) {
        ApiObject object = own(tree, resourceVersion);
        object.json = StoredJson.withVersion(stored, resourceVersion);
        return object;
    }

    /// A placeholder for a value that can't be read, with the content of this object.
    public ApiObject unreadable(ReadError error) {
        ApiObject placeholder = withText(json());
        placeholder.readError = error;
        return placeholder;
    }

    /// Null unless this is a placeholder.
    public @Nullable ReadError readError() {
        return readError;
    }

    /// This object, read from a value that has unknown fields too.
    public ApiObject hidingFields() {
        ApiObject known = withText(json());
        known.hidesFields = true;
        return known;
    }

    /// Whether this object has all that is stored, so that an update can begin with it.
    public boolean isComplete() {
        return readError == null && !hidesFields;
    }

    /// The same object at another version: a deletion event carries the last state at the revision
    /// of the deletion.
    public ApiObject at(long otherVersion) {
        byte[] known = json;
        byte[] text =
                known == null
                        ? null
                        : StoredJson.withOtherVersion(known, resourceVersion, otherVersion);
        ApiObject object = text == null ? own(copy(), otherVersion) : new ApiObject(otherVersion);
        object.name = name();
        object.json = text;
        return object;
    }

    /// This object with the defaults of `by`. The result is cached for the last `by`.
    public ApiObject completed(Completion by) {
        Completed known = completed;
        if (known != null && known.by.equals(by)) {
            ApiObject result = known.result == null ? this : known.result.get();
            if (result != null) {
                return result;
            }
        }
        ObjectNode filled = copy();
        boolean changed = by.complete(filled);
        ApiObject result = changed ? withText(JsonText.compact(filled)) : this;
        completed = new Completed(by, changed ? new WeakReference<>(result) : null);
        return result;
    }

    /// The same object without a tree, for those that hold many.
    public ApiObject textOnly() {
        return tree == null ? this : withText(json());
    }

    /// The same object for a writer, whose tree is parsed and copied only where it is used.
    public ApiObject withTextTree() {
        if (tree != null) {
            return this;
        }
        byte[] text = json();
        ApiObject object = withText(text);
        object.tree = TextTree.of(text);
        return object;
    }

    public String apiVersion() {
        return front().path("apiVersion").asText("");
    }

    /// The same content under another `apiVersion`.
    public ApiObject withApiVersion(String apiVersion) {
        byte[] text = tree == null ? StoredJson.withApiVersion(json(), apiVersion) : null;
        return text == null
                ? own(copy().put("apiVersion", apiVersion), resourceVersion)
                : withText(text);
    }

    private ApiObject withText(byte[] text) {
        ApiObject object = new ApiObject(resourceVersion);
        object.name = name;
        object.json = text;
        return object;
    }

    /// A read-only tree for one thread, of which only the parts that are read get parsed.
    public ObjectNode view() {
        ObjectNode known = parsed();
        if (known != null) {
            return known;
        }
        locateMetadata();
        return LazyTree.of(json(), metadataFrom, metadataTo);
    }

    /// Like [#view], for readers that don't go past the metadata.
    private ObjectNode front() {
        ObjectNode known = parsed();
        return known == null ? LazyTree.of(json()) : known;
    }

    private @Nullable ObjectNode parsed() {
        WeakReference<ObjectNode> weak = weakTree;
        return weak == null ? tree : weak.get();
    }

    /// The part of [#json] that is the value of `metadata`, which every object has.
    public ByteBuffer metadataJson() {
        locateMetadata();
        return ByteBuffer.wrap(json(), metadataFrom, metadataTo - metadataFrom);
    }

    private void locateMetadata() {
        if (metadataTo == 0) {
            var cursor = new JsonCursor(json(), 0);
            if (!cursor.find("metadata")) {
                throw new IllegalStateException("an object without metadata");
            }
            metadataFrom = cursor.position();
            cursor.skip();
            metadataTo = cursor.position();
        }
    }

    /// The length of this object in a protobuf list, which is measured once.
    public int protobufBytes(IntSupplier measure) {
        if (protobufBytes == 0) {
            protobufBytes = measure.getAsInt();
        }
        return protobufBytes;
    }

    /// Like [#protobufBytes], in a list of metadata.
    public int metadataProtobufBytes(IntSupplier measure) {
        if (metadataProtobufBytes == 0) {
            metadataProtobufBytes = measure.getAsInt();
        }
        return metadataProtobufBytes;
    }

    /// The tree; shared, not to be changed.
    ///
    /// @throws io.leme.machinery.meta.status.ApiException InternalError when the stored text,
    ///   written by another program, is not an object
    public ObjectNode tree() {
        ObjectNode known = parsed();
        if (known == null) {
            known = read();
            weakTree = new WeakReference<>(known);
        }
        return known;
    }

    private ObjectNode read() {
        byte[] text = json;
        if (text == null) {
            throw new IllegalStateException("an object without tree and text");
        }
        try {
            return JsonText.parseStored(text);
        } catch (IOException notAnObject) {
            throw ApiErrors.internal(
                    "the value of " + name() + " is not an object: " + notAnObject.getMessage());
        }
    }

    /// A copy of the tree that the caller may change.
    public ObjectNode copy() {
        return tree == null ? read() : tree().deepCopy();
    }

    /// Read-only, and for one thread.
    public ObjectMeta meta() {
        return ObjectMeta.of(front());
    }

    public NamespacedName name() {
        NamespacedName known = name;
        if (known == null) {
            known = NamespacedName.of(meta());
            name = known;
        }
        return known;
    }

    /// Store revision of the last change.
    public long resourceVersion() {
        return resourceVersion;
    }

    /// Null when the object does not have the label.
    public @Nullable String label(String key) {
        if (tree != null) {
            return meta().label(key);
        }
        var cursor = new JsonCursor(json(), 0);
        if (labelsFrom == 0) {
            labelsFrom =
                    cursor.find("metadata") && cursor.find("labels") ? cursor.position() : ABSENT;
        }
        if (labelsFrom == ABSENT) {
            return null;
        }
        cursor.moveTo(labelsFrom);
        return cursor.find(key) ? cursor.scalar().asText("") : null;
    }

    /// The text of a selectable field, empty when it is absent.
    ///
    /// @param reader field reader of the object's type; its results are cached, so all readers must
    ///   agree
    public String field(String field, BiFunction<ObjectNode, String, String> reader) {
        if (field.equals("metadata.name")) {
            return name().name();
        }
        String[] known = fields;
        for (int i = 0; i < known.length; i += 2) {
            if (known[i].equals(field)) {
                return known[i + 1];
            }
        }
        String value = reader.apply(view(), field).intern();
        String[] more = Arrays.copyOf(known, known.length + 2);
        more[known.length] = field.intern();
        more[known.length + 1] = value;
        fields = more;
        return value;
    }

    /// The length of [#json].
    public int jsonLength() {
        return json().length;
    }

    /// The memory of the text that is freed with this object.
    public int heldBytes() {
        return json().length;
    }

    /// Compact JSON text, UTF-8; shared, not to be changed.
    public byte[] json() {
        byte[] known = json;
        if (known == null) {
            known = JsonText.compact(tree());
            json = known;
        }
        return known;
    }
}
