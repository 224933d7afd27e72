package io.leme.gateway.cache.objects;

import io.leme.machinery.codec.ApiObject;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/// The texts of the stubs of one list, of which one batch is in memory at a time.
///
/// Threads: any, but no event loop.
final class ListedTexts {
    private final List<ApiObject> listed;
    private final UnaryOperator<List<ApiObject>> load;
    private List<ApiObject> batch = List.of();
    private int batchFrom;

    /// @param load returns the first objects of a list with their texts
    ListedTexts(List<ApiObject> listed, UnaryOperator<List<ApiObject>> load) {
        this.listed = listed;
        this.load = load;
    }

    List<ApiObject> objects() {
        List<ApiObject> objects = new ArrayList<>(load.apply(listed));
        from(objects.size()).forEachRemaining(objects::add);
        return objects;
    }

    Iterator<ApiObject> from(int first) {
        Iterator<ApiObject> rest = listed.subList(first, listed.size()).iterator();
        return IntStream.range(first, listed.size())
                .mapToObj(index -> readable(rest.next(), index))
                .iterator();
    }

    private ApiObject readable(ApiObject object, int index) {
        return object.hasText()
                ? object
                : object.withText(
                        new AbsentText(
                                object.jsonLength(), object.labelsJson(), () -> text(index)));
    }

    private synchronized byte[] text(int index) {
        if (index < batchFrom || index >= batchFrom + batch.size()) {
            batch = List.of();
            batch = load.apply(listed.subList(index, listed.size()));
            batchFrom = index;
        }
        return batch.get(index - batchFrom).json();
    }
}
