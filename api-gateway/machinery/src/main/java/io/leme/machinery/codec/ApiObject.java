package io.leme.machinery.codec;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.compact.IndirectText;
import io.leme.machinery.codec.compact.ObjectText;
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
import java.util.function.Function;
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
/// A cache may replace the text by an [IndirectText].
///
/// The tree has `metadata.resourceVersion` set and is never changed.
///
/// Threads: any. Fields are written without a lock, because two threads that compute the same field
/// get equal values.
public final class ApiObject {
    private static final String[] NO_FIELDS = {};

    private final long resourceVersion;
    private volatile @Nullable NamespacedName name;
    private volatile @Nullable ObjectNode tree;
    private volatile @Nullable WeakReference<ObjectNode> weakTree;
    private volatile @Nullable ObjectText text;
    private volatile @Nullable Completed completed;

    /// Set before the object is shared, and not passed on to the objects that are made from it.
    private @Nullable ReadError readError;

    private boolean hidesFields;

    /// Names and values of selectable fields, in turns; interned, because many objects agree.
    private volatile String[] fields = NO_FIELDS;

    /// Lengths of encodings; 0 until they are needed.
    private volatile int protobufBytes;

    private volatile int metadataProtobufBytes;

    /// Why a stored value can't be read.
    ///
    /// @param key of the value in the store
    /// @param message contains the key, and nothing of the value
    public record ReadError(String key, String message) {}

    /// Adds default values to an object, or removes fields from it.
    @FunctionalInterface
    public interface Completion {
        /// @param tree changed in place
        /// @return whether anything was changed
        boolean complete(ObjectNode tree);

        /// Whether a text is known to need no change, which saves its tree.
        default boolean isComplete(byte[] json) {
            return false;
        }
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
        object.text = textOf(text);
        return object;
    }

    /// A placeholder for a value that can't be read, with the content of this object.
    public ApiObject unreadable(ReadError error) {
        ApiObject placeholder = withText(json());
        placeholder.readError = error;
        return placeholder;
    }

    /// This object, or if it is a placeholder, one with the content of an earlier state.
    public ApiObject withLastReadable(@Nullable ApiObject last) {
        return readError == null || last == null
                ? this
                : last.at(resourceVersion).unreadable(readError);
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
        ObjectText known = text;
        byte[] other =
                known == null
                        ? null
                        : StoredJson.withOtherVersion(known.bytes(), resourceVersion, otherVersion);
        ApiObject object = other == null ? own(copy(), otherVersion) : new ApiObject(otherVersion);
        object.name = name();
        object.text = textOf(other);
        IndirectText compact = known == null ? null : known.indirect();
        if (other != null && compact != null) {
            object.keepTextAs(
                    new StoredJson.OtherVersion(
                            compact, resourceVersion, otherVersion, other.length));
        }
        return object;
    }

    private static @Nullable ObjectText textOf(byte @Nullable [] json) {
        return json == null ? null : new ObjectText(json);
    }

    /// Releases the whole text of an object without a tree.
    ///
    /// @param compact the same text, in memory
    public void keepTextAs(IndirectText compact) {
        text().keepAs(compact);
    }

    /// Whether [#completed] has found nothing to change. Needs no text.
    public boolean isCompleteFor(Completion by) {
        Completed known = completed;
        return known != null && known.result == null && known.by.equals(by);
    }

    /// This object with the changes of `by`. The result is cached for the last `by`.
    public ApiObject completed(Completion by) {
        Completed known = completed;
        if (known != null && known.by.equals(by)) {
            ApiObject result = known.result == null ? this : known.result.get();
            if (result != null) {
                return result;
            }
        }
        ApiObject result = this;
        if (!by.isComplete(json())) {
            ObjectNode filled = withTextTree().copy();
            result = by.complete(filled) ? withText(JsonText.compact(filled)) : this;
        }
        completed = new Completed(by, result.equals(this) ? null : new WeakReference<>(result));
        return result;
    }

    /// The same object without a tree, for those that hold many.
    public ApiObject textOnly() {
        return tree == null ? this : withText(json());
    }

    /// The same object for a writer, whose tree is parsed and copied only where it is used.
    public ApiObject withTextTree() {
        return withTreeOf(TextTree::of);
    }

    /// Like [#withTextTree()], for a writer of many similar objects.
    public ApiObject withTextTree(TextTree.Series series) {
        return withTreeOf(json -> series.of(json, name().stemHash()));
    }

    private ApiObject withTreeOf(Function<byte[], ObjectNode> parser) {
        if (tree != null) {
            return this;
        }
        byte[] text = json();
        ApiObject object = withText(text);
        object.tree = parser.apply(text);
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
        object.text = textOf(text);
        return object;
    }

    /// A read-only tree for one thread, of which only the parts that are read get parsed.
    public ObjectNode view() {
        ObjectNode known = parsed();
        return known == null ? text().view() : known;
    }

    /// Like [#view], for a reader of many similar objects.
    public ObjectNode view(TextTree.Series series) {
        ObjectNode known = parsed();
        return known == null ? series.of(json(), name().stemHash()) : known;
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
        return text().metadata();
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
        try {
            return JsonText.parseStored(json());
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
        return tree == null ? text().label(key) : meta().label(key);
    }

    /// The JSON of `metadata.labels`, as a copy.
    public byte[] labelsJson() {
        return text().labels();
    }

    /// The text of a selectable field, empty when it is absent.
    ///
    /// @param reader field reader of the object's type; its results are cached, so all readers must
    ///   agree
    public String field(String field, BiFunction<ObjectNode, String, String> reader) {
        String known = knownField(field);
        return known == null ? remember(field, reader.apply(view(), field).intern()) : known;
    }

    /// Like [#field(String, BiFunction)], for a reader that has a [#view] already.
    public String field(
            String field, BiFunction<ObjectNode, String, String> reader, ObjectNode view) {
        String known = knownField(field);
        return known == null ? remember(field, reader.apply(view, field).intern()) : known;
    }

    private String remember(String field, String value) {
        String[] known = fields;
        String[] more = Arrays.copyOf(known, known.length + 2);
        more[known.length] = field.intern();
        more[known.length + 1] = value;
        fields = more;
        return value;
    }

    /// The value of a [#field] if it is known already; else null.
    private @Nullable String knownField(String field) {
        String[] known = fields;
        for (int i = 0; i < known.length; i += 2) {
            if (known[i].equals(field)) {
                return known[i + 1];
            }
        }
        return switch (field) {
            case "metadata.name" -> name().name();
            case "metadata.namespace" -> name().namespace();
            default -> null;
        };
    }

    /// The length of [#json].
    public int jsonLength() {
        return text().length();
    }

    /// The memory of the text, with its share of what it has in common with others. That share
    /// changes.
    public int heldBytes() {
        return text().heldBytes();
    }

    /// Compact JSON text, UTF-8; shared, not to be changed.
    public byte[] json() {
        return text().bytes();
    }

    private ObjectText text() {
        ObjectText known = text;
        if (known == null) {
            known = new ObjectText(JsonText.compact(tree()));
            text = known;
        }
        return known;
    }
}
