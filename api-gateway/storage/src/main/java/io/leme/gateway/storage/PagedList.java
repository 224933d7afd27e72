package io.leme.gateway.storage;

import io.leme.machinery.codec.ApiObject;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/// The objects of a list, of which only one page is in memory at a time beside the first.
///
/// Threads: any, each with its own iterator. Iterators wait for the store.
///
/// @param next reads the page of a continue token
public record PagedList(ObjectPage first, Function<String, ObjectPage> next)
        implements Iterable<ApiObject> {
    @Override
    public Iterator<ApiObject> iterator() {
        return new Iterator<>() {
            private Iterator<ApiObject> items = first.items().iterator();
            private String token = first.continueToken();

            @Override
            public boolean hasNext() {
                while (!items.hasNext() && !token.isEmpty()) {
                    // A request would be charged for the sum of its pages.
                    ObjectPage page = BackgroundRead.start(() -> next.apply(token)).await();
                    items = page.items().iterator();
                    token = page.continueToken();
                }
                return items.hasNext();
            }

            @Override
            public ApiObject next() {
                if (!hasNext()) {
                    throw new NoSuchElementException();
                }
                return items.next();
            }
        };
    }

    public Stream<ApiObject> stream() {
        return StreamSupport.stream(spliterator(), false);
    }
}
