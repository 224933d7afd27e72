package io.leme.gateway.storage.etcd;

import com.google.protobuf.CodedInputStream;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.KnownLength;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.leme.client.LemeClient;
import io.leme.client.config.Endpoint;
import io.leme.client.grpc.channel.EndpointChannel;
import io.leme.client.grpc.channel.EndpointPool;
import io.leme.client.grpc.channel.OpenCalls;
import io.leme.client.grpc.channel.RequireLeaderHeader;
import io.leme.client.grpc.channel.StoreExceptions;
import io.leme.client.grpc.stream.GrpcWatches;
import io.leme.client.grpc.stream.SeenHistory;
import io.leme.gateway.storage.SpaceWatches;
import io.leme.wire.rpc.ResponseHeader;
import io.leme.wire.rpc.WatchGrpc;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;

/// Opens the streams of key spaces on the connections of a client of the store.
public final class GrpcSpaceWatches implements SpaceWatches {
    private static final Metadata.Key<byte[]> SPACE =
            Metadata.Key.of("leme-space-bin", Metadata.BINARY_BYTE_MARSHALLER);
    private static final Metadata.Key<String> CONFIRMATION =
            Metadata.Key.of("leme-space", Metadata.ASCII_STRING_MARSHALLER);
    private static final Status UNCONFIRMED =
            Status.UNAVAILABLE.withDescription(
                    "etcdserver: the store does not know key spaces; upgrade it");
    private static final Status OVERTAKEN =
            Status.UNAVAILABLE.withDescription("another stream has found another history");
    private static final MethodDescriptor<byte[], byte[]> WATCH =
            WatchGrpc.getWatchMethod().toBuilder(new Unparsed(), new Unparsed()).build();

    /// A response goes from the thread that has it straight to the listener.
    private static final CallOptions DIRECT = CallOptions.DEFAULT.withExecutor(Runnable::run);

    private final EndpointPool members;

    /// The history that all streams have seen. Its monitor also guards `rewinds`.
    private final SeenHistory seen = new SeenHistory();

    private int rewinds;

    public GrpcSpaceWatches(LemeClient client) {
        this.members = ((GrpcWatches) client.watches()).context().pool();
    }

    @Override
    public Call open(byte[] space, Listener listener) {
        var call = new SpaceCall(members.first(), listener);
        call.start(space);
        return call;
    }

    private final class SpaceCall extends ClientCall.Listener<byte[]>
            implements Call, OpenCalls.Movable {
        private final EndpointChannel member;
        private final Listener listener;

        /// Its own monitor guards all but `request`, which any thread may call.
        private final ClientCall<byte[], byte[]> call;

        private final Semaphore changed = new Semaphore(0);
        private final AtomicBoolean ended = new AtomicBoolean();

        /// Tells whether this stream still belongs to the history that is `seen`.
        private int knownRewinds;

        SpaceCall(EndpointChannel member, Listener listener) {
            this.member = member;
            this.listener = listener;
            this.call = member.relayChannel().newCall(WATCH, DIRECT);
        }

        void start(byte[] space) {
            Metadata headers = RequireLeaderHeader.create();
            headers.put(SPACE, space);
            synchronized (seen) {
                var _ = seen.addTo(headers);
                knownRewinds = rewinds;
            }
            synchronized (call) {
                member.calls().add(this);
                call.start(this, headers);
            }
        }

        @Override
        public void send(byte[] request) throws InterruptedException {
            while (!ended.get() && !call.isReady()) {
                changed.acquire();
            }
            synchronized (call) {
                if (!ended.get()) {
                    call.sendMessage(request);
                }
            }
        }

        @Override
        public void requestResponse() {
            call.request(1);
        }

        @Override
        public int bufferBytes() {
            return member.endpoint().security() == Endpoint.Security.IN_PROCESS
                    ? 0
                    : EndpointChannel.RELAY_WINDOW_BYTES;
        }

        @Override
        public void cancel() {
            boolean _ = end();
        }

        @Override
        public void move() {
            fail(OpenCalls.ABANDONED);
        }

        @Override
        public void onHeaders(Metadata headers) {
            if (!headers.containsKey(CONFIRMATION)) {
                // A store that has ignored the space would show stored keys and lease IDs.
                fail(UNCONFIRMED);
            } else if (noteLineage(headers)) {
                listener.onStart(knownRewinds);
            } else {
                fail(OVERTAKEN);
            }
        }

        /// @return false if the store has answered about a history that is no longer `seen`
        private boolean noteLineage(Metadata headers) {
            synchronized (seen) {
                if (knownRewinds == rewinds && seen.onHeaders(headers)) {
                    knownRewinds = ++rewinds;
                }
                return knownRewinds == rewinds;
            }
        }

        @Override
        public void onMessage(byte[] response) {
            if (ended.get()) {
                return;
            }
            ResponseHeader header = headerOf(response);
            synchronized (seen) {
                if (knownRewinds == rewinds) {
                    seen.onResponse(header);
                }
            }
            listener.onResponse(response);
        }

        @Override
        public void onReady() {
            if (changed.availablePermits() == 0) {
                changed.release();
            }
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            fail(status);
        }

        /// The stream that resumes this one goes to another member.
        private void fail(Status status) {
            if (end()) {
                var _ = members.after(member);
                listener.onEnd(StoreExceptions.ofStreamEnd(status, member));
            }
        }

        /// @return false if the call had ended before
        private boolean end() {
            if (ended.getAndSet(true)) {
                return false;
            }
            member.calls().remove(this);
            changed.release();
            synchronized (call) {
                call.cancel("the stream has ended", null);
            }
            return true;
        }
    }

    /// Parses the header of a response. It has two terms, and this takes the first, which is the
    /// store's. A parser would take the second, which is for clients; see `lemepb.SpaceStream`.
    private static ResponseHeader headerOf(byte[] response) {
        try {
            var fields = CodedInputStream.newInstance(response);
            int _ = fields.readTag();
            byte[] header = fields.readByteArray();
            long term = CodedInputStream.newInstance(header, 1, header.length - 1).readUInt64();
            return ResponseHeader.newBuilder().mergeFrom(header).setRaftTerm(term).build();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static final class Unparsed implements MethodDescriptor.Marshaller<byte[]> {
        @Override
        public InputStream stream(byte[] message) {
            return new ByteArrayInputStream(message);
        }

        @Override
        public byte[] parse(InputStream message) {
            try {
                if (!(message instanceof KnownLength)) {
                    return message.readAllBytes();
                }
                byte[] bytes = new byte[message.available()];
                int _ = message.readNBytes(bytes, 0, bytes.length);
                return bytes;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
