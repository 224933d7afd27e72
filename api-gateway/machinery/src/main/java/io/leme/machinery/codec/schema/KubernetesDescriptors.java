package io.leme.machinery.codec.schema;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.leme.machinery.meta.GroupVersionKind;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The protobuf messages of the Kubernetes API. Each package is built from the [MessageTable] on
/// first use.
///
/// Threads: any.
final class KubernetesDescriptors {
    /// The kinds of discovery, which have the version `v1` and their messages in `meta.k8s.io`.
    private static final Set<String> UNVERSIONED =
            Set.of("APIVersions", "APIGroupList", "APIGroup", "APIResourceList");

    private final MessageTable table = new MessageTable();

    /// By package.
    private final Map<String, FileDescriptor> files = new ConcurrentHashMap<>();

    /// The message of a kind; empty if Kubernetes has none.
    Optional<Descriptor> find(GroupVersionKind kind) {
        if (!isOfKubernetes(kind.group())) {
            return Optional.empty();
        }
        boolean unversioned = kind.group().isEmpty() && UNVERSIONED.contains(kind.kind());
        String name = packageOf(unversioned ? "meta.k8s.io" : kind.group()) + "." + kind.version();
        FileDescriptor file = files.get(name);
        if (file == null && table.has(name)) {
            file = fileOf(name);
        }
        return Optional.ofNullable(file).map(each -> each.findMessageTypeByName(kind.kind()));
    }

    /// Synchronized, so that there is only one descriptor for a message.
    private synchronized FileDescriptor fileOf(String protobufPackage) {
        FileDescriptor file = files.get(protobufPackage);
        if (file == null) {
            file = build(table.file(protobufPackage));
            files.put(protobufPackage, file);
        }
        return file;
    }

    private FileDescriptor build(FileDescriptorProto file) {
        try {
            return FileDescriptor.buildFrom(
                    file,
                    file.getDependencyList().stream()
                            .map(this::fileOf)
                            .toArray(FileDescriptor[]::new));
        } catch (DescriptorValidationException broken) {
            throw new IllegalStateException("broken descriptor: " + file.getName(), broken);
        }
    }

    /// Whether a group belongs to Kubernetes. A custom group may be named `batch.example.com` and
    /// have a kind `Job`.
    private static boolean isOfKubernetes(String group) {
        return group.indexOf('.') < 0 || group.endsWith(".k8s.io");
    }

    /// Packages are named after the first part of the group, except for a few groups whose types
    /// are elsewhere.
    private static String packageOf(String group) {
        return switch (group) {
            case "" -> "k8s.io.api.core";
            case "meta.k8s.io" -> "k8s.io.apimachinery.pkg.apis.meta";
            case "apiextensions.k8s.io" -> "k8s.io.apiextensions_apiserver.pkg.apis.apiextensions";
            case "apiregistration.k8s.io" -> "k8s.io.kube_aggregator.pkg.apis.apiregistration";
            case "internal.apiserver.k8s.io" -> "k8s.io.api.apiserverinternal";
            default -> "k8s.io.api." + group.split("\\.", 2)[0];
        };
    }
}
