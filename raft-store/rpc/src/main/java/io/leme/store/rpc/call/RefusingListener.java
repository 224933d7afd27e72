package io.leme.store.rpc.call;

import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Closes a call whose request is not allowed, before its service sees the request.
public final class RefusingListener<ReqT> extends SimpleForwardingServerCallListener<ReqT> {
    private final ServerCall<ReqT, ?> call;
    private final Predicate<@Nullable ReqT> isAllowed;
    private final Status refusal;
    private boolean refused;

    /// @param isAllowed gets null for a malformed request ([MalformedRequests])
    public RefusingListener(
            ServerCall<ReqT, ?> call,
            ServerCall.Listener<ReqT> service,
            Predicate<@Nullable ReqT> isAllowed,
            Status refusal) {
        super(service);
        this.call = call;
        this.isAllowed = isAllowed;
        this.refusal = refusal;
    }

    @Override
    public void onMessage(@Nullable ReqT request) {
        if (refused) {
            return;
        }
        if (isAllowed.test(request)) {
            super.onMessage(request);
        } else {
            refused = true;
            if (!call.getMethodDescriptor().getType().clientSendsOneMessage()) {
                // The service must not write to its stream any more.
                super.onCancel();
            }
            call.close(refusal, new Metadata());
        }
    }

    @Override
    public void onHalfClose() {
        if (!refused) {
            super.onHalfClose();
        }
    }
}
