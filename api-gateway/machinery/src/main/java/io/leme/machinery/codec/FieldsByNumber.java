package io.leme.machinery.codec;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import io.leme.machinery.codec.schema.FieldType;
import io.leme.machinery.codec.schema.MessageSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Looks up the fields of a message by number, with the information needed to decode them.
///
/// Threads: any.
final class FieldsByNumber {
    private final MessageSchema schema;
    private final Field[] inOrder;
    private final @Nullable Field[] byNumber;

    /// How many values a field has.
    enum Shape {
        SINGLE,
        /// One message, whose fields stand among those of its owner in JSON.
        INLINED,
        LIST,
        MAP
    }

    /// A field of a message.
    static final class Field {
        /// Its place in the definition of the message.
        public final int index;

        public final String name;
        public final Shape shape;

        /// Of one value, also in a list or a map.
        public final FieldType type;

        /// Of the field; for a map, that of its entries.
        public final int wireType;

        /// Of one value, also in a list or a map.
        public final FieldDescriptor value;

        public final int valueWireType;
        public final boolean isMessage;

        /// Whether JSON leaves the field out if its value is zero or empty.
        public final boolean dropsZero;

        /// Created on first use, because messages may contain themselves.
        private @Nullable FieldsByNumber inner;

        private Field(int index, MessageSchema.WireField field) {
            FieldDescriptor descriptor = field.descriptor();
            FieldType whole = field.schema().type();
            this.index = index;
            name = field.schema().name();
            wireType = descriptor.getLiteType().getWireType();
            if (whole instanceof FieldType.MapOf(FieldType each)) {
                shape = Shape.MAP;
                type = each;
            } else if (descriptor.isRepeated()
                    && whole instanceof FieldType.ListOf(FieldType each)) {
                shape = Shape.LIST;
                type = each;
            } else {
                shape =
                        field.inline() && whole instanceof FieldType.Structure
                                ? Shape.INLINED
                                : Shape.SINGLE;
                type = whole;
            }
            value =
                    shape == Shape.MAP
                            ? descriptor.getMessageType().findFieldByNumber(2)
                            : descriptor;
            valueWireType = value.getLiteType().getWireType();
            isMessage = value.getLiteType() == WireFormat.FieldType.MESSAGE;
            dropsZero = isMessage ? field.dropsEmpty() : !field.schema().keepsZero();
        }

        /// The fields of a value that is a structure.
        public FieldsByNumber inner() {
            FieldsByNumber known = inner;
            if (known == null) {
                known = new FieldsByNumber((MessageSchema) ((FieldType.Structure) type).schema());
                inner = known;
            }
            return known;
        }
    }

    FieldsByNumber(MessageSchema schema) {
        this.schema = schema;
        List<MessageSchema.WireField> fields = schema.wireFields();
        int highest = 0;
        for (MessageSchema.WireField field : fields) {
            highest = Math.max(highest, field.descriptor().getNumber());
        }
        inOrder = new Field[fields.size()];
        byNumber = new Field[highest + 1];
        for (int i = 0; i < inOrder.length; i++) {
            inOrder[i] = new Field(i, fields.get(i));
            byNumber[fields.get(i).descriptor().getNumber()] = inOrder[i];
        }
    }

    MessageSchema schema() {
        return schema;
    }

    int size() {
        return inOrder.length;
    }

    /// By the place in the definition of the message.
    Field at(int index) {
        return inOrder[index];
    }

    @Nullable Field find(int number) {
        return number < byNumber.length ? byNumber[number] : null;
    }
}
