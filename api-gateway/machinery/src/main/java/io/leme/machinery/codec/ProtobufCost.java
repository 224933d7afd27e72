package io.leme.machinery.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import io.leme.machinery.codec.syntax.TreeMeter;
import java.io.IOException;

/// Charges the current request for the trees of a protobuf message before the library parses it.
/// Two bytes of it can stand for an object.
final class ProtobufCost {

    private final CodedInputStream in;
    private long bytes;

    private ProtobufCost(CodedInputStream in) {
        this.in = in;
    }

    /// @throws IOException if the message is malformed
    static void charge(ByteString message, Descriptor type, int maxDepth) throws IOException {
        var cost = new ProtobufCost(message.newCodedInput());
        cost.message(type, maxDepth);
        new TreeMeter().add(cost.bytes);
    }

    private void message(Descriptor type, int depthLeft) throws IOException {
        if (depthLeft < 0) {
            throw new IOException("exceeded max depth");
        }
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            int wireType = WireFormat.getTagWireType(tag);
            if (field != null && wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                delimited(field, depthLeft);
            } else {
                int start = in.getTotalBytesRead();
                in.skipField(tag);
                long values =
                        wireType == WireFormat.WIRETYPE_START_GROUP
                                ? in.getTotalBytesRead() - start
                                : 1;
                bytes += values * TreeMeter.VALUE_BYTES;
            }
        }
    }

    private void delimited(FieldDescriptor field, int depthLeft) throws IOException {
        int length = in.readRawVarint32();
        // Go writes empty fields too, which are dropped.
        bytes += length > 0 || field.isRepeated() ? TreeMeter.VALUE_BYTES : 0;
        if (field.getType() == FieldDescriptor.Type.MESSAGE) {
            boolean element = field.isRepeated() && !field.isMapField();
            bytes += element ? TreeMeter.ELEMENT_BYTES : 0;
            int outer = in.pushLimit(length);
            message(field.getMessageType(), depthLeft - 1);
            in.popLimit(outer);
        } else if (field.getName().equalsIgnoreCase("raw")) {
            bytes += TreeCost.ofRequestJson(in.readRawBytes(length));
        } else {
            in.skipRawBytes(length);
            bytes += field.isPackable() ? (long) length * TreeMeter.VALUE_BYTES : 0;
        }
    }
}
