package io.leme.store.rpc.watch;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.leme.store.consensus.Lineage;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Tells a client that opens a watch stream whether its revisions belong to another past.
///
/// A request with the header `leme-lineage` gets this member's [Lineage] in the same header of the
/// response. The next request returns that text, followed by the highest revision and term that the
/// client has seen since. If this member contradicts them, it adds the header `leme-other-past`.
public final class LineageInterceptor implements ServerInterceptor {
    private static final Metadata.Key<String> LINEAGE =
            Metadata.Key.of("leme-lineage", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> OTHER_PAST =
            Metadata.Key.of("leme-other-past", Metadata.ASCII_STRING_MARSHALLER);
    private static final Pattern HELD = Pattern.compile("(\\S+) (\\d{1,18}) (\\d{1,18})");

    private final Supplier<Optional<Lineage>> lineage;

    /// @param lineage empty in a cluster that continues the revisions of another one
    public LineageInterceptor(Supplier<Optional<Lineage>> lineage) {
        this.lineage = lineage;
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata request, ServerCallHandler<Q, R> next) {
        String held = request.get(LINEAGE);
        if (held == null) {
            return next.startCall(call, request);
        }
        return next.startCall(
                new SimpleForwardingServerCall<>(call) {
                    @Override
                    public void sendHeaders(Metadata response) {
                        lineage.get().ifPresent(own -> answer(own, held, response));
                        super.sendHeaders(response);
                    }
                },
                request);
    }

    private static void answer(Lineage own, String held, Metadata response) {
        response.put(LINEAGE, own.toText());
        Matcher parts = HELD.matcher(held);
        if (parts.matches()
                && (Lineage.parse(parts.group(1)).filter(own::contradicts).isPresent()
                        || own.lacks(
                                Long.parseLong(parts.group(2)), Long.parseLong(parts.group(3))))) {
            response.put(OTHER_PAST, "true");
        }
    }
}
