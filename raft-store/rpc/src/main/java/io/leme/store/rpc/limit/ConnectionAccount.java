package io.leme.store.rpc.limit;

import io.netty.channel.Channel;
import java.util.regex.Pattern;

/// One connection's share of a [ConnectionLimit]. It reserves bytes in steps, so that most calls
/// take no lock. The first step is part of the connection, so that a few calls are always possible.
/// Belongs to the connection's event loop.
public final class ConnectionAccount {
    static final int STEP_BYTES = 16 << 10;

    private static final Pattern HEALTH_CHECK =
            Pattern.compile(
                    "/(health|version|metrics|(livez|readyz)(/\\w+)?)(\\?.*)?"
                            + "|/grpc\\.health\\.v1\\.Health/Check");

    private final ConnectionLimit limit;
    private final Channel connection;
    private boolean admitted;
    private boolean closed;
    private long usedBytes;
    private long reservedBytes;
    private long largestHeaderBytes;

    ConnectionAccount(ConnectionLimit limit, Channel connection) {
        this.limit = limit;
        this.connection = connection;
    }

    /// Whether a request with this path and query may be served.
    public boolean serves(CharSequence target) {
        return isAdmitted() || HEALTH_CHECK.matcher(target).matches();
    }

    /// A surplus connection is admitted as soon as there is room.
    boolean isAdmitted() {
        if (!admitted && !closed) {
            admitted = limit.tryAdmit(connection);
        }
        return admitted;
    }

    /// Counts bytes, or returns false and changes nothing.
    public boolean tryAdd(long bytes) {
        long missing = usedBytes + bytes - STEP_BYTES - reservedBytes;
        if (missing > 0) {
            long more = Math.ceilDiv(missing, STEP_BYTES) * STEP_BYTES;
            if (closed || !limit.tryReserve(more, reservedBytes)) {
                return false;
            }
            reservedBytes += more;
        }
        usedBytes += bytes;
        return true;
    }

    public void remove(long bytes) {
        usedBytes -= bytes;
        long spare = reservedBytes - Math.ceilDiv(usedBytes, STEP_BYTES) * STEP_BYTES;
        if (spare > 0) {
            release(spare);
        }
    }

    /// Counts the buffers for headers that are being received. They count until the connection
    /// closes, because decoders do not shrink them.
    public boolean tryHoldHeaders(long bytes) {
        if (bytes > largestHeaderBytes) {
            if (!tryAdd(bytes - largestHeaderBytes)) {
                return false;
            }
            largestHeaderBytes = bytes;
        }
        return true;
    }

    void close() {
        closed = true;
        release(reservedBytes);
        if (admitted) {
            limit.closed();
        }
    }

    private void release(long bytes) {
        reservedBytes -= bytes;
        limit.release(bytes);
    }
}
