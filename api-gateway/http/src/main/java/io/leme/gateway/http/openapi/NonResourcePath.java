package io.leme.gateway.http.openapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.http.probe.VersionHandler;
import io.leme.machinery.codec.BodyFormat;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.release.Features;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// A path that has no objects and can only be read: discovery, the version, and the issuer of
/// tokens.
///
/// @param path without a slash at the end
/// @param id of the operation
/// @param response adds the schema of the response to a document
record NonResourcePath(
        String path,
        String id,
        String tag,
        String description,
        List<String> mediaTypes,
        Function<SchemaComponents, ObjectNode> response) {
    private static final List<String> JSON = List.of(BodyFormat.JSON.mediaType());

    /// The paths that belong to no group.
    static List<NonResourcePath> fixed() {
        return List.of(
                discovery(
                        "/api",
                        "getCoreAPIVersions",
                        "core",
                        "the versions of the core group",
                        "APIVersions"),
                discovery("/apis", "getAPIVersions", "apis", "the groups", "APIGroupList"),
                new NonResourcePath(
                        "/version",
                        "getCodeVersion",
                        "version",
                        "Reads the version of the API.",
                        JSON,
                        NonResourcePath::versionInfo),
                new NonResourcePath(
                        "/.well-known/openid-configuration",
                        "getServiceAccountIssuerOpenIDConfiguration",
                        "WellKnown",
                        "Reads the OpenID configuration of the issuer of service account tokens.",
                        JSON,
                        _ -> MessageComponent.typed("string")),
                new NonResourcePath(
                        "/openid/v1/jwks",
                        "getServiceAccountIssuerOpenIDKeyset",
                        "openid",
                        "Reads the public keys of service account tokens.",
                        List.of("application/jwk-set+json"),
                        _ -> MessageComponent.typed("string")));
    }

    static NonResourcePath ofGroup(String group) {
        return discovery(
                "/apis/" + group,
                "get" + OperationBuilder.groupId(group) + "APIGroup",
                OperationBuilder.groupTag(group),
                "the versions of the group",
                "APIGroup");
    }

    static NonResourcePath ofVersion(GroupVersion served) {
        String name =
                OperationBuilder.groupId(served.group())
                        + OperationBuilder.camelCase(served.version());
        return discovery(
                ResourcePaths.root(served),
                "get" + name + "APIResources",
                OperationBuilder.groupTag(served.group()) + "_" + served.version(),
                "the resources of the group and version",
                "APIResourceList");
    }

    void addTo(ObjectNode paths, SchemaComponents components) {
        var operation = new OperationBuilder(id, tag, description);
        paths.putObject(path + "/")
                .set(
                        "get",
                        operation.build(List.of("200"), mediaTypes, response.apply(components)));
    }

    private static NonResourcePath discovery(
            String path, String id, String tag, String listed, String kind) {
        return new NonResourcePath(
                path,
                id,
                tag,
                "Lists " + listed + ".",
                BodyFormat.MEDIA_TYPES,
                components -> components.addSharedKind(kind, SchemaComponents.CORE));
    }

    private static ObjectNode versionInfo(SchemaComponents components) {
        ObjectNode info = components.descriptions().of("Info").put("type", "object");
        for (Map.Entry<String, JsonNode> each :
                VersionHandler.info(Features.STANDARD).properties()) {
            String field = each.getKey();
            info.withObjectProperty("properties")
                    .set(
                            field,
                            components.descriptions().of("Info." + field).put("type", "string"));
            if (!field.startsWith("emulation") && !field.startsWith("minCompatibility")) {
                info.withArrayProperty("required").add(field);
            }
        }
        return components.add("io.k8s.apimachinery.pkg.version.Info", info);
    }
}
