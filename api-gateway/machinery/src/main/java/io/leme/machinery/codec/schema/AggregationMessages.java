package io.leme.machinery.codec.schema;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import java.util.List;

/// The messages of `apiregistration.k8s.io`. They belong to kube-aggregator, so the descriptor set
/// of the Kubernetes API lacks them.
final class AggregationMessages {
    static final String PACKAGE = "k8s.io.kube_aggregator.pkg.apis.apiregistration";

    private static final String META = ".k8s.io.apimachinery.pkg.apis.meta.v1.";
    private static final String OWN = "." + PACKAGE + ".v1.";

    private AggregationMessages() {}

    /// @param meta file of the messages of `meta.k8s.io/v1`
    static FileDescriptor build(FileDescriptor meta) throws DescriptorValidationException {
        FileDescriptorProto file =
                FileDescriptorProto.newBuilder()
                        .setName("kube-aggregator.proto")
                        .setPackage(PACKAGE + ".v1")
                        .addDependency(meta.getName())
                        .addMessageType(
                                message(
                                        "APIService",
                                        structure("metadata", 1, META + "ObjectMeta"),
                                        structure("spec", 2, OWN + "APIServiceSpec"),
                                        structure("status", 3, OWN + "APIServiceStatus")))
                        .addMessageType(
                                message(
                                        "APIServiceList",
                                        structure("metadata", 1, META + "ListMeta"),
                                        list("items", 2, OWN + "APIService")))
                        .addMessageType(
                                message(
                                        "APIServiceSpec",
                                        structure("service", 1, OWN + "ServiceReference"),
                                        text("group", 2),
                                        text("version", 3),
                                        scalar(
                                                "insecureSkipTLSVerify",
                                                4,
                                                FieldDescriptorProto.Type.TYPE_BOOL),
                                        scalar("caBundle", 5, FieldDescriptorProto.Type.TYPE_BYTES),
                                        scalar(
                                                "groupPriorityMinimum",
                                                7,
                                                FieldDescriptorProto.Type.TYPE_INT32),
                                        scalar(
                                                "versionPriority",
                                                8,
                                                FieldDescriptorProto.Type.TYPE_INT32)))
                        .addAllMessageType(parts())
                        .build();
        return FileDescriptor.buildFrom(file, new FileDescriptor[] {meta});
    }

    /// The parts of specifications and statuses.
    private static List<DescriptorProto> parts() {
        return List.of(
                message("APIServiceStatus", list("conditions", 1, OWN + "APIServiceCondition")),
                message(
                        "APIServiceCondition",
                        text("type", 1),
                        text("status", 2),
                        structure("lastTransitionTime", 3, META + "Time"),
                        text("reason", 4),
                        text("message", 5)),
                message(
                        "ServiceReference",
                        text("namespace", 1),
                        text("name", 2),
                        scalar("port", 3, FieldDescriptorProto.Type.TYPE_INT32)));
    }

    private static DescriptorProto message(String name, FieldDescriptorProto.Builder... fields) {
        var message = DescriptorProto.newBuilder().setName(name);
        for (FieldDescriptorProto.Builder field : fields) {
            message.addField(field);
        }
        return message.build();
    }

    private static FieldDescriptorProto.Builder text(String name, int number) {
        return scalar(name, number, FieldDescriptorProto.Type.TYPE_STRING);
    }

    private static FieldDescriptorProto.Builder scalar(
            String name, int number, FieldDescriptorProto.Type type) {
        return FieldDescriptorProto.newBuilder()
                .setName(name)
                .setNumber(number)
                .setLabel(Label.LABEL_OPTIONAL)
                .setType(type);
    }

    private static FieldDescriptorProto.Builder structure(String name, int number, String type) {
        return scalar(name, number, FieldDescriptorProto.Type.TYPE_MESSAGE).setTypeName(type);
    }

    private static FieldDescriptorProto.Builder list(String name, int number, String type) {
        return structure(name, number, type).setLabel(Label.LABEL_REPEATED);
    }
}
