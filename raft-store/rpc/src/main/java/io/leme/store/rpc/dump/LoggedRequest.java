package io.leme.store.rpc.dump;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import com.google.protobuf.util.JsonFormat;

/// A command as it is printed: a name, and fields in protobuf's text format or JSON.
sealed interface LoggedRequest {
    String name();

    /// One line of ASCII.
    String text();

    String json();

    /// A command that is shown as the equivalent request of etcd's API.
    record Etcd(String name, Message request) implements LoggedRequest {
        private static final JsonFormat.Printer JSON =
                JsonFormat.printer().omittingInsignificantWhitespace().preservingProtoFieldNames();

        Etcd(String name, Message.Builder request) {
            this(name, request.build());
        }

        @Override
        public String text() {
            return TextFormat.printer().emittingSingleLine(true).printToString(request).strip();
        }

        @Override
        public String json() {
            try {
                return JSON.print(request);
            } catch (InvalidProtocolBufferException impossible) {
                throw new IllegalStateException("only Any can fail to print", impossible);
            }
        }
    }

    /// A command that only Leme has.
    record Own(String name, String text, String json) implements LoggedRequest {}
}
