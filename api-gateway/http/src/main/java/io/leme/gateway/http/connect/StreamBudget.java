package io.leme.gateway.http.connect;

import io.leme.gateway.http.Reply;
import io.leme.gateway.http.ReplyEnd;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.wire.UpgradeRequest;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.meta.status.ApiErrors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/// Charges the connections to kubelets and pods to the resident part of the gateway's memory. They
/// stay open as long as watches do, so the part for requests would be blocked by them.
///
/// Threads: any.
final class StreamBudget {
    /// The buffers of a log or of a proxy's response, with the TLS connection to the backend.
    private static final long RESPONSE_BYTES = 256 * 1024;

    /// The buffers of both directions, and of the frames and channels within them.
    private static final long UPGRADE_BYTES = 512 * 1024;

    /// Streams take at most the budget divided by this, which leaves room for objects.
    private static final int SHARE_DIVISOR = 4;

    private final MemoryBudget memory;
    private long heldBytes;

    StreamBudget(MemoryBudget memory) {
        this.memory = memory;
    }

    /// Bytes that are held until it is closed. Any thread may close it, more than once.
    final class Charge implements AutoCloseable {
        private final AtomicLong bytes;

        private Charge(long bytes) {
            this.bytes = new AtomicLong(bytes);
        }

        @Override
        public void close() {
            add(-bytes.getAndSet(0));
        }
    }

    /// @throws ApiException TooManyRequests
    synchronized Charge charge(long bytes) {
        if (heldBytes + bytes > memory.totalBytes() / SHARE_DIVISOR) {
            throw ApiErrors.tooManyRequests("too many streams are open", 1);
        }
        if (!memory.hasRoom(heldBytes)) {
            throw memory.full("streams");
        }
        add(bytes);
        return new Charge(bytes);
    }

    private synchronized void add(long bytes) {
        heldBytes += bytes;
        memory.addResident(bytes);
    }

    /// Charges for a connection from before it is opened until its reply has ended. The order
    /// matters, because a kubelet may start a command as soon as it has the request.
    ///
    /// @param keptBytes what the connection keeps beside its buffers
    /// @throws ApiException TooManyRequests
    Reply open(Request request, long keptBytes, Supplier<Reply> connect) {
        boolean upgrade = UpgradeRequest.of(request).isPresent();
        Charge charge = charge(keptBytes + (upgrade ? UPGRADE_BYTES : RESPONSE_BYTES));
        try {
            Reply reply = connect.get();
            if (!ReplyEnd.isPending(reply)) {
                charge.close();
            }
            return ReplyEnd.after(reply, charge::close);
        } catch (RuntimeException | Error e) {
            charge.close();
            throw e;
        }
    }
}
