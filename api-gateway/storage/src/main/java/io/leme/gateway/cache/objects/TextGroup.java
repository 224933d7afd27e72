package io.leme.gateway.cache.objects;

import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.compact.DeltaBase;
import io.leme.machinery.codec.text.JsonCursor;
import io.leme.machinery.meta.NamespacedName;
import org.jspecify.annotations.Nullable;

/// Objects that are probably alike, and the base that their new texts refer to.
///
/// The first text is seldom the best base: a pod has no status yet, for example. So each time the
/// deltas of a group have taken as much memory as a base would, two large ones are compared. If
/// they have much in common, one of the two becomes the base.
///
/// Threads: guarded by the lock of its [ObjectSet].
final class TextGroup {
    /// A new base has to save a third of each delta, and the length of a text divided by this.
    private static final int LEAST_SAVING = 32;

    /// A sample that nothing resembles is dropped when the deltas have taken this many texts.
    private static final int SAMPLE_LIFE = 4;

    final Key key;
    @Nullable SharedBase base;
    int members;

    /// The text with the largest delta since the last comparison.
    private @Nullable DeltaText sample;

    private String sampleName = "";
    private long spentBytes;

    /// @param origin the uid of the first owner, or the name without its last part
    record Key(String namespace, String origin) {
        static Key of(ApiObject object) {
            NamespacedName name = object.name();
            var cursor = new JsonCursor(object.json(), 0);
            boolean owned =
                    cursor.find("metadata")
                            && cursor.find("ownerReferences")
                            && cursor.enter('[')
                            && cursor.nextElement()
                            && cursor.find("uid");
            int end = Math.max(name.name().lastIndexOf('-'), name.name().lastIndexOf('.'));
            return new Key(
                    name.namespace(),
                    owned ? cursor.scalar().asText("") : name.name().substring(0, end + 1));
        }
    }

    TextGroup(Key key) {
        this.key = key;
    }

    /// Notes the new text of a member, and tells whether it would be a much better base.
    boolean prefers(ApiObject object, DeltaText text) {
        spentBytes += text.deltaBytes();
        DeltaText other = sample;
        if (other != null
                && spentBytes >= text.length()
                && text.deltaBytes() >= other.deltaBytes() / 2
                && !sampleName.equals(object.name().name())) {
            startOver();
            int saving = Math.max(text.deltaBytes() / 3, text.length() / LEAST_SAVING);
            int limit = text.deltaBytes() - saving;
            return limit > 0 && new DeltaBase(other.read()).encode(object.json(), limit) != null;
        }
        if (spentBytes > (long) SAMPLE_LIFE * text.length()) {
            startOver();
        } else if (other == null || text.deltaBytes() >= other.deltaBytes()) {
            sample = text;
            sampleName = object.name().name();
        }
        return false;
    }

    /// The sample must not keep a base that is no longer counted.
    void forget(SharedBase released) {
        if (sample != null && sample.base.equals(released)) {
            startOver();
        }
    }

    private void startOver() {
        sample = null;
        spentBytes = 0;
    }
}
