package io.leme.launcher.keys;

import static io.leme.client.kv.ByteSequence.utf8;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyValue;
import java.util.List;
import java.util.Random;

/// Fills each field with values that aim at what others have in the store.
record RandomMessages(Random random, List<KeyValue> foreign) {
    Message of(Descriptors.Descriptor type, int depth) {
        var message = DynamicMessage.newBuilder(type);
        for (Descriptors.FieldDescriptor field : type.getFields()) {
            boolean nested = field.getJavaType() == Descriptors.FieldDescriptor.JavaType.MESSAGE;
            boolean needed = field.getName().matches("key|ranges|TTL|create_request|request_range");
            if ((nested && depth > 3)
                    || (!needed
                            && random.nextInt(nested || field.getName().equals("range_end") ? 2 : 4)
                                    > 0)) {
                continue;
            }
            if (field.isRepeated()) {
                message.addRepeatedField(field, value(field, depth));
            } else {
                message.setField(field, value(field, depth));
            }
        }
        return message.build();
    }

    private Object value(Descriptors.FieldDescriptor field, int depth) {
        KeyValue aim = any(foreign);
        return switch (field.getJavaType()) {
            case MESSAGE -> of(field.getMessageType(), depth + 1);
            case BYTE_STRING ->
                    ByteString.copyFrom(
                            any(List.of(
                                            utf8(""),
                                            utf8("\0"),
                                            utf8("\0"),
                                            utf8("a"),
                                            utf8("a/7"),
                                            utf8("../"),
                                            utf8("/"),
                                            ByteSequence.copyOf((byte) -1),
                                            aim.key()))
                                    .array());
            case LONG ->
                    field.getName().equals("TTL")
                            ? 3600L
                            : any(
                                    List.of(
                                            1L,
                                            -1L,
                                            KeyIsolationTest.LEASE,
                                            Long.MIN_VALUE,
                                            Long.MAX_VALUE,
                                            aim.lease(),
                                            aim.modRevision()));
            case INT -> random.nextInt(3);
            case BOOLEAN -> true;
            case ENUM -> any(field.getEnumType().getValues());
            case STRING -> "root";
            case FLOAT, DOUBLE -> field.getDefaultValue();
        };
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
