package io.leme.machinery.codec.schema;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.MessageOptions;
import io.leme.machinery.meta.BundledText;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// The protobuf messages of the Kubernetes API, from the generated table `messages.txt` beside this
/// class; its head explains the syntax.
final class MessageTable {
    private static final String META = "k8s.io.apimachinery.pkg.apis.meta.v1";

    private static final Map<String, FieldDescriptorProto.Type> SCALARS =
            Map.of(
                    "string", FieldDescriptorProto.Type.TYPE_STRING,
                    "bytes", FieldDescriptorProto.Type.TYPE_BYTES,
                    "bool", FieldDescriptorProto.Type.TYPE_BOOL,
                    "int32", FieldDescriptorProto.Type.TYPE_INT32,
                    "int64", FieldDescriptorProto.Type.TYPE_INT64,
                    "double", FieldDescriptorProto.Type.TYPE_DOUBLE);

    private final TableBlocks packages =
            new TableBlocks(BundledText.read(MessageTable.class, "messages.txt"));

    boolean has(String protobufPackage) {
        return packages.has(protobufPackage);
    }

    /// The messages of a package, as a file whose dependencies are the names of other packages.
    FileDescriptorProto file(String protobufPackage) {
        var file =
                FileDescriptorProto.newBuilder()
                        .setName(protobufPackage)
                        .setPackage(protobufPackage);
        Set<String> imported = new TreeSet<>();
        for (List<String> line : packages.lines(protobufPackage)) {
            var message = file.addMessageTypeBuilder().setName(line.getFirst());
            line.subList(1, line.size()).forEach(field -> addField(message, field, imported));
        }
        return file.addAllDependency(imported).build();
    }

    private static void addField(
            DescriptorProto.Builder message, String written, Set<String> imported) {
        String[] parts = written.split(":");
        String name = parts[0];
        int number = Integer.parseInt(parts[1]);
        String type = parts[2];
        if (!type.endsWith("[]") && !type.endsWith("{}")) {
            message.addField(field(name, number, type, imported));
            return;
        }
        String element = type.substring(0, type.length() - 2);
        if (type.endsWith("{}")) {
            String entry = Character.toUpperCase(name.charAt(0)) + name.substring(1) + "Entry";
            message.addNestedTypeBuilder()
                    .setName(entry)
                    .setOptions(MessageOptions.newBuilder().setMapEntry(true))
                    .addField(field("key", 1, "string", imported))
                    .addField(field("value", 2, element, imported));
            element = entry;
        }
        message.addField(field(name, number, element, imported).setLabel(Label.LABEL_REPEATED));
    }

    private static FieldDescriptorProto.Builder field(
            String name, int number, String type, Set<String> imported) {
        var field =
                FieldDescriptorProto.newBuilder()
                        .setName(name)
                        .setNumber(number)
                        .setLabel(Label.LABEL_OPTIONAL);
        FieldDescriptorProto.Type scalar = SCALARS.get(type);
        if (scalar != null) {
            return field.setType(scalar);
        }
        String typeName = type.startsWith("meta.") ? META + type.substring("meta".length()) : type;
        int dot = typeName.lastIndexOf('.');
        if (dot >= 0) {
            imported.add(typeName.substring(0, dot));
        }
        return field.setType(FieldDescriptorProto.Type.TYPE_MESSAGE)
                .setTypeName(dot < 0 ? typeName : "." + typeName);
    }
}
