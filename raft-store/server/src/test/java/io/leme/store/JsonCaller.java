package io.leme.store;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.StatusException;
import io.grpc.stub.ClientCalls;
import io.leme.wire.election.ElectionGrpc;
import io.leme.wire.history.HistoryGrpc;
import io.leme.wire.lock.LockGrpc;
import io.leme.wire.rpc.AuthGrpc;
import io.leme.wire.rpc.ClusterGrpc;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.WatchGrpc;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Calls any method by its name, with a request in lenient JSON in which `<text>` stands for bytes.
record JsonCaller(Channel channel) {
    static final Map<String, MethodDescriptor<?, ?>> METHODS =
            Stream.of(
                            KVGrpc.getServiceDescriptor(),
                            WatchGrpc.getServiceDescriptor(),
                            LeaseGrpc.getServiceDescriptor(),
                            ClusterGrpc.getServiceDescriptor(),
                            MaintenanceGrpc.getServiceDescriptor(),
                            AuthGrpc.getServiceDescriptor(),
                            LockGrpc.getServiceDescriptor(),
                            ElectionGrpc.getServiceDescriptor(),
                            HistoryGrpc.getServiceDescriptor())
                    .flatMap(service -> service.getMethods().stream())
                    .collect(
                            Collectors.toMap(
                                    MethodDescriptor::getBareMethodName, method -> method));

    private static final Pattern BYTES = Pattern.compile("<(.*?)>");

    /// Returns `OK` and the first response, or the description of the error.
    String call(String method, String request) {
        try {
            return "OK " + call(METHODS.get(method), request);
        } catch (StatusException refused) {
            return refused.getStatus().getDescription();
        } catch (InvalidProtocolBufferException | InterruptedException failure) {
            throw new AssertionError(failure);
        }
    }

    @SuppressWarnings("unchecked") // the prototype's builder builds its type
    private <Q, A> A call(MethodDescriptor<Q, A> method, String request)
            throws StatusException, InvalidProtocolBufferException, InterruptedException {
        var marshaller = (MethodDescriptor.PrototypeMarshaller<Q>) method.getRequestMarshaller();
        Message.Builder message = ((Message) marshaller.getMessagePrototype()).newBuilderForType();
        JsonFormat.parser()
                .merge(BYTES.matcher(request).replaceAll(text -> base64(text.group(1))), message);

        var call =
                ClientCalls.blockingBidiStreamingCall(
                        channel,
                        method,
                        CallOptions.DEFAULT.withDeadlineAfter(2, TimeUnit.MINUTES));
        try {
            var _ = call.write((Q) message.build());
            call.halfClose();
            return call.read();
        } finally {
            call.cancel("answered", null);
        }
    }

    private static String base64(String text) {
        return "'"
                + Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8))
                + "'";
    }
}
