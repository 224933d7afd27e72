package io.leme.store.archive.bucket;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;

/// A bucket on the heap, whose calls can fail or hang.
public final class FaultyBucket implements Bucket {
    public final NavigableMap<String, byte[]> objects = new ConcurrentSkipListMap<>();
    private volatile Fault fault = (_, _) -> {};

    public enum Call {
        PUT,
        GET,
        LIST,
        DELETE
    }

    /// Runs before each call.
    public interface Fault {
        void before(Call call, String name) throws IOException;
    }

    public void inject(Fault next) {
        fault = next;
    }

    /// Fails the calls for names that contain `part`.
    public void fail(String part, Call... calls) {
        inject((call, name) -> {
            if (List.of(calls).contains(call) && name.contains(part)) {
                throw new IOException("the bucket refuses " + name);
            }
        });
    }

    public void heal() {
        inject((_, _) -> {});
    }

    @Override
    public void put(String name, Content content) throws IOException {
        var bytes = new ByteArrayOutputStream();
        content.writeTo(bytes);
        fault.before(Call.PUT, name);
        objects.put(name, bytes.toByteArray());
    }

    @Override
    public InputStream get(String name) throws IOException {
        fault.before(Call.GET, name);
        byte[] bytes = objects.get(name);
        if (bytes == null) {
            throw new NoSuchFileException(name);
        }
        return new ByteArrayInputStream(bytes);
    }

    @Override
    public void list(String folder, String after, Visitor visitor) throws IOException {
        fault.before(Call.LIST, folder);
        for (String name : objects.tailMap(after, false).keySet()) {
            if (name.startsWith(folder) && !visitor.visit(name)) {
                return;
            }
        }
    }

    @Override
    public List<String> folders() {
        return objects.keySet().stream()
                .map(name -> name.substring(0, name.indexOf('/')))
                .distinct()
                .toList();
    }

    @Override
    public void delete(List<String> names) throws IOException {
        for (String name : names) {
            fault.before(Call.DELETE, name);
            objects.remove(name);
        }
    }

    @Override
    public void close() {}
}
