package io.leme.gateway.admission.plugin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionFixture;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.codec.patch.PatchType;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.option.WriteOptions;
import java.util.ArrayList;
import java.util.List;

/// The engine with admission plugins. Objects are written in the namespace `default`.
abstract class PluginFixture extends AdmissionFixture {
    private final List<AdmissionPlugin> plugins = new ArrayList<>();
    private RequestContext context = RequestContext.GATEWAY;

    void enable(AdmissionPlugin plugin) {
        plugins.add(plugin);
        use(plugins.toArray(AdmissionPlugin[]::new));
    }

    void actAs(User requester) {
        context = new RequestContext(requester, _ -> {});
    }

    /// @param fields of the object beside its metadata
    ObjectNode add(String plural, String name, String fields) {
        ObjectNode object = tree("{" + fields + "}");
        object.withObjectProperty("metadata").put("name", name);
        Resource resource = find(plural);
        return resource.create(context, namespace(resource), object, WriteOptions.DEFAULT).tree();
    }

    /// @param target the plural, the name and perhaps a subresource, with slashes between them
    /// @param fields of a merge patch
    ObjectNode change(String target, String fields) {
        List<String> parts = List.of((target + "/").split("/", -1));
        Resource resource = find(parts.getFirst());
        return resource.patch(
                        context,
                        name(namespace(resource), parts.get(1)),
                        parts.get(2),
                        read(PatchType.MERGE_PATCH, "{" + fields + "}"),
                        WriteOptions.DEFAULT)
                .object()
                .tree();
    }

    private static String namespace(Resource resource) {
        return resource.definition().namespaced() ? "default" : "";
    }

    /// The field `containers`, with one container that requests and is limited to this much CPU.
    static String container(String cpu) {
        return "'containers':[{'name':'c','image':'i','imagePullPolicy':'Never','resources':"
                + cpu(cpu)
                + "}]";
    }

    static String cpu(String amount) {
        return "{'requests':{'cpu':'%1$s'},'limits':{'cpu':'%1$s'}}".formatted(amount);
    }
}
