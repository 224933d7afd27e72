package io.leme.gateway.http.engine;

import io.leme.common.http2.UnaryFastPath;
import io.leme.gateway.http.GrpcProtocol;
import io.leme.gateway.http.HttpField;
import io.leme.gateway.http.LoopCalls;
import io.leme.machinery.memory.Reservation;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// One call of a [LoopCallRouter]. From its start until its stream closes it holds memory, and a
/// shutdown waits for it.
///
/// Threads: see its two interfaces. The lock of this object guards the memory and the pieces.
final class LoopCall implements UnaryFastPath.Call, LoopCalls.Call {
    /// A response is charged this many times its size, because direct memory is scarcer than heap.
    private static final long CHARGE_WHILE_SENT = 3;

    private final LoopCallRouter router;
    private final Http2Stream stream;
    private final Http2Headers headers;
    private final LoopCalls.Work work;
    private final long arrivedNanos;
    private final List<ByteBuf> pieces = new ArrayList<>(0);
    private byte[] request = {};
    private boolean answered;

    /// Null before the start, and after the end.
    private @Nullable Reservation memory;

    LoopCall(LoopCallRouter router, Http2Stream stream, Http2Headers headers, LoopCalls.Work work) {
        this.router = router;
        this.stream = stream;
        this.headers = headers;
        this.work = work;
        this.arrivedNanos = router.port().nanoTime().getAsLong();
    }

    @Override
    public Http2Stream stream() {
        return stream;
    }

    @Override
    public Http2Headers headers() {
        return headers;
    }

    @Override
    public boolean start(ByteBuf message) {
        if (!router.port().drain().enter()) {
            router.port().drain().leave();
            return false;
        }
        memory = router.port().memory().open(() -> router.cutOff(stream));
        request = ByteBufUtil.getBytes(message);
        work.start(request, this);
        return true;
    }

    @Override
    public synchronized void progressed() {
        if (memory != null) {
            memory.clientProgressed();
        }
    }

    @Override
    public void complete(boolean succeeded) {
        answered = true;
    }

    @Override
    public boolean cancel() {
        end();
        return !answered;
    }

    /// @return false if the call has not started, or has ended before
    private boolean end() {
        synchronized (this) {
            if (memory == null) {
                return false;
            }
            memory.close();
            memory = null;
            pieces.forEach(ByteBuf::release);
            pieces.clear();
        }
        work.end();
        router.port().drain().leave();
        return true;
    }

    @Override
    public synchronized boolean tryCharge(String user, long bytes) {
        if (memory == null) {
            return false;
        }
        memory.assignTo(user);
        return memory.tryCharge(bytes);
    }

    @Override
    public boolean isLate() {
        return timeLeft().filter(GrpcProtocol.NO_TIME::equals).isPresent();
    }

    private Optional<String> timeLeft() {
        long ageNanos = router.port().nanoTime().getAsLong() - arrivedNanos;
        return Optional.ofNullable(headers.get(GrpcProtocol.TIMEOUT))
                .map(field -> GrpcProtocol.timeoutAfter(field, ageNanos));
    }

    @Override
    public void execute(Runnable task) {
        router.unary().execute(task);
    }

    @Override
    public synchronized void append(ByteBuffer bytes) {
        if (memory != null) {
            ByteBuf piece = ByteBufAllocator.DEFAULT.directBuffer(bytes.remaining());
            pieces.add(piece.writeBytes(bytes));
        }
    }

    @Override
    public void respond(byte[] start) {
        router.unary().respond(this, takeResponse(start));
    }

    private synchronized ByteBuf takeResponse(byte[] start) {
        pieces.addFirst(Unpooled.wrappedBuffer(start));
        ByteBuf response = Unpooled.wrappedBuffer(pieces.toArray(ByteBuf[]::new));
        pieces.clear();
        if (memory != null && response.readableBytes() > ArmeriaService.SMALL_RESPONSE_BYTES) {
            memory.awaitReader(CHARGE_WHILE_SENT * response.readableBytes());
        }
        return response;
    }

    @Override
    public void refuse(List<HttpField> fields) {
        Http2Headers response = new DefaultHttp2Headers().status("200");
        fields.forEach(field -> response.add(field.name(), field.value()));
        router.unary().refuse(this, response);
    }

    @Override
    public void passOn() {
        execute(() -> {
            if (end()) {
                timeLeft().ifPresent(left -> headers.set(GrpcProtocol.TIMEOUT, left));
                router.passOn(stream, request);
            }
        });
    }
}
