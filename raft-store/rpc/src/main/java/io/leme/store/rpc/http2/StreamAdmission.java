package io.leme.store.rpc.http2;

import io.grpc.netty.CallHeaders;
import io.leme.store.error.StoreError;
import io.leme.store.rpc.limit.ConnectionAccount;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Counts the streams of an HTTP/2 connection, with their headers, in its account. Belongs to the
/// connection's event loop.
public final class StreamAdmission {
    /// The heap of a watch stream without watchers.
    private static final int STREAM_BYTES = 2560;

    /// A call that waits for a lock or an election also has a thread, and a watch inside the
    /// process.
    private static final int WAITER_BYTES = 14 << 10;

    private static final Pattern WAITER =
            Pattern.compile("(?i)/v3.*/(lock|campaign|observe)(\\?.*)?");

    private final Http2Connection connection;
    private final ConnectionAccount account;
    private final Http2Connection.PropertyKey bytesKey;

    public StreamAdmission(Http2Connection connection, ConnectionAccount account) {
        this.connection = connection;
        this.account = account;
        this.bytesKey = connection.newKey();
    }

    /// Counts a new stream, or returns why it must be refused.
    public @Nullable StoreError admit(int id, Http2Headers headers) {
        CharSequence path = Objects.requireNonNullElse(headers.path(), "");
        if (!account.serves(path)) {
            return StoreError.TOO_MANY_CONNECTIONS;
        }
        int bytes = heapBytes(path) + CallHeaders.sizeBytes(headers);
        if (!account.tryAdd(bytes)) {
            return StoreError.TOO_MANY_STREAMS;
        }
        connection.stream(id).setProperty(bytesKey, bytes);
        return null;
    }

    /// The first letter tells most calls apart without an allocation.
    static int heapBytes(CharSequence path) {
        return path.length() > 1 && path.charAt(1) == 'v' && WAITER.matcher(path).matches()
                ? WAITER_BYTES
                : STREAM_BYTES;
    }

    /// Has to be called for each stream that ends.
    public void closed(Http2Stream stream) {
        Integer bytes = stream.removeProperty(bytesKey);
        if (bytes != null) {
            account.remove(bytes);
        }
    }
}
