package io.leme.gateway.kind.custom;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.ResourceDefinitionBuilder;
import io.leme.gateway.registry.SelectableField;
import io.leme.gateway.registry.TableColumn;
import io.leme.machinery.codec.schema.ObjectSchema;
import io.leme.machinery.codec.schema.StructuralSchema;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.TextList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// An entry of `spec.versions` of a CustomResourceDefinition.
///
/// @param spec of the definition
/// @param version the entry
record CustomResourceDefinitionVersion(JsonNode spec, JsonNode version) {
    private static final GroupVersionKind SCALE =
            new GroupVersionKind("autoscaling", "v1", "Scale");
    private static final List<String> STAGES = List.of("none", "alpha", "beta", "stable");
    private static final Pattern VERSION =
            Pattern.compile("v([0-9]{1,9})(?:(alpha|beta)([0-9]{1,9}))?");
    private static final String[] STATUS_VERBS = {"get", "patch", "update"};

    /// In the order in which kube-apiserver lists them for custom resources.
    private static final String[] VERBS = {
        "delete", "deletecollection", "get", "list", "patch", "create", "update", "watch"
    };

    /// The served versions by Kubernetes' version priority: stable before beta before alpha, and
    /// higher numbers first.
    static List<CustomResourceDefinitionVersion> served(JsonNode definition) {
        Comparator<CustomResourceDefinitionVersion> priority =
                Comparator.comparing(each -> rank(each.groupVersion().version()));
        return in(definition.path("spec"))
                .filter(each -> each.is("served"))
                .sorted(priority.reversed())
                .toList();
    }

    /// A sort key for the version priority; other names come last.
    private static String rank(String version) {
        Matcher parts = VERSION.matcher(version);
        if (!parts.matches()) {
            return "";
        }
        String stage = parts.group(2) == null ? "stable" : parts.group(2);
        String number = parts.group(3) == null ? "0" : parts.group(3);
        return "%s %9s %9s".formatted(STAGES.indexOf(stage), parts.group(1), number);
    }

    /// The storage version; each valid definition has one.
    static CustomResourceDefinitionVersion stored(JsonNode definition) {
        return in(definition.path("spec"))
                .filter(each -> each.is("storage"))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no version is stored"));
    }

    /// All versions of the definition, served or not.
    List<CustomResourceDefinitionVersion> all() {
        return in(spec).toList();
    }

    private static Stream<CustomResourceDefinitionVersion> in(JsonNode spec) {
        return spec.path("versions")
                .valueStream()
                .map(each -> new CustomResourceDefinitionVersion(spec, each));
    }

    private boolean is(String flag) {
        return version.path(flag).asBoolean(false);
    }

    GroupVersion groupVersion() {
        return new GroupVersion(spec.path("group").asText(""), version.path("name").asText(""));
    }

    GroupVersionKind kind() {
        return groupVersion().kind(spec.at("/names/kind").asText(""));
    }

    JsonNode openApi() {
        return version.path("schema").path("openAPIV3Schema");
    }

    boolean hasStatus() {
        return version.path("subresources").path("status").isObject();
    }

    /// The `apiVersion`s of the definition that are served or stored, and have the subresource.
    Set<String> versionsWithStatus() {
        return all().stream()
                .filter(each -> each.is("served") || each.is("storage"))
                .filter(CustomResourceDefinitionVersion::hasStatus)
                .map(each -> each.kind().apiVersion())
                .collect(Collectors.toUnmodifiableSet());
    }

    boolean hasRules() {
        return !openApi().findValues("x-kubernetes-validations").isEmpty();
    }

    JsonNode scale() {
        return version.path("subresources").path("scale");
    }

    ObjectSchema schema(ObjectSchema metadata) {
        String[] reversed = spec.path("group").asText("").split("\\.");
        List<String> words = new ArrayList<>(Arrays.asList(reversed)).reversed();
        String name =
                String.join(".", words) + "." + groupVersion().version() + "." + kind().kind();
        return StructuralSchema.of(name, openApi(), metadata);
    }

    ResourceDefinition definition() {
        JsonNode names = spec.path("names");
        ResourceDefinitionBuilder builder =
                new ResourceDefinitionBuilder(
                                groupVersion(),
                                names.path("plural").asText(""),
                                names.path("kind").asText(""))
                        .singular(names.path("singular").asText(""))
                        .listKind(names.path("listKind").asText(kind().kind() + "List"))
                        .verbs(VERBS)
                        .shortNames(TextList.of(names.path("shortNames")).toArray(String[]::new))
                        .categories(TextList.of(names.path("categories")).toArray(String[]::new))
                        .columns(columns())
                        .selectable(selectable());
        if (spec.path("scope").asText("").equals("Cluster")) {
            builder.clusterScoped();
        }
        if (hasStatus()) {
            builder.subresource("status", STATUS_VERBS);
        }
        if (is("deprecated")) {
            String byDefault =
                    groupVersion() + " " + names.path("kind").asText("") + " is deprecated";
            builder.deprecated(version.path("deprecationWarning").asText(byDefault));
        }
        if (scale().isObject()) {
            builder.subresource(
                    new ResourceDefinition.Subresource("scale", SCALE, List.of(STATUS_VERBS)));
        }
        return builder.build();
    }

    private TableColumn[] columns() {
        JsonNode printed = version.path("additionalPrinterColumns");
        List<TableColumn> columns = new ArrayList<>(List.of(TableColumn.NAME));
        try {
            printed.forEach(column -> columns.add(AdditionalPrinterColumn.of(column)));
        } catch (IllegalArgumentException _) {
            // As in kube-apiserver, the table ends before a column with a wrong path.
        }
        if (printed.isEmpty()) {
            columns.add(TableColumn.AGE);
        }
        return columns.toArray(TableColumn[]::new);
    }

    private List<SelectableField> selectable() {
        List<SelectableField> fields = new ArrayList<>();
        for (JsonNode field : version.path("selectableFields")) {
            String path = field.path("jsonPath").asText("");
            fields.add(SelectableField.path(path.startsWith(".") ? path.substring(1) : path));
        }
        return fields;
    }
}
