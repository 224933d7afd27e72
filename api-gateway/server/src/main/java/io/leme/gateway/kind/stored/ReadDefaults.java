package io.leme.gateway.kind.stored;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.GroupVersionKind;

/// What kube-apiserver adds when it reads an object that an old release has stored, and what a
/// write gets from its preparation instead of from defaults.
final class ReadDefaults {
    private ReadDefaults() {}

    static void apply(GroupVersionKind kind, ObjectNode object) {
        if (!kind.group().isEmpty() || !(object.path("spec") instanceof ObjectNode spec)) {
            return;
        }
        if (kind.kind().equals("Service")) {
            service(spec);
        } else if (kind.kind().equals("PersistentVolumeClaim")) {
            claim(spec);
        }
    }

    /// Services from before dual stack have one address and no family. A headless one gets IPv4
    /// first.
    private static void service(ObjectNode spec) {
        if (spec.path("type").asText("").equals("ExternalName")) {
            spec.remove("internalTrafficPolicy");
            return;
        }
        String address = spec.path("clusterIP").asText("");
        if (address.isEmpty() || !spec.path("ipFamilies").isEmpty()) {
            return;
        }
        if (spec.path("clusterIPs").isEmpty()) {
            spec.putArray("clusterIPs").add(address);
        }
        var families = spec.putArray("ipFamilies");
        spec.path("clusterIPs")
                .forEach(each -> families.add(each.asText().contains(":") ? "IPv6" : "IPv4"));
        if (address.equals("None") && spec.path("selector").isEmpty()) {
            families.add("IPv6");
        }
        spec.put("ipFamilyPolicy", families.size() == 1 ? "SingleStack" : "RequireDualStack");
    }

    /// The two fields of the source mirror each other.
    private static void claim(ObjectNode spec) {
        JsonNode reference = spec.path("dataSourceRef");
        if (spec.has("dataSource") && reference.isMissingNode()) {
            spec.set("dataSourceRef", spec.get("dataSource").deepCopy());
        } else if (!spec.has("dataSource")
                && reference instanceof ObjectNode local
                && local.path("namespace").asText("").isEmpty()) {
            spec.set("dataSource", local.deepCopy().without("namespace"));
        }
    }
}
