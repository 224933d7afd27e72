package io.leme.gateway.kind;

import io.leme.gateway.kind.validation.IpAddressValidation;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.ResourceDefinitionBuilder;
import io.leme.gateway.registry.SelectableField;
import io.leme.gateway.registry.TableColumn;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.format.NameRules;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;

/// Builds a row from one block of the table of kinds.
final class KindRowBuilder {
    static final GroupVersionKind SCALE = new GroupVersionKind("autoscaling", "v1", "Scale");
    private static final String[] STATUS_VERBS = {"get", "patch", "update"};

    private final ResourceDefinitionBuilder definition;
    private final TableColumnsBuilder columns = new TableColumnsBuilder();
    private final List<SelectableField> selectable = new ArrayList<>();
    private final Set<KindRow.Flag> flags = EnumSet.noneOf(KindRow.Flag.class);
    private Function<String, List<String>> names = NameRules::dnsSubdomain;
    private String key;

    KindRowBuilder(GroupVersion groupVersion, String plural, String kind) {
        this.definition = new ResourceDefinitionBuilder(groupVersion, plural, kind);
        this.key = plural;
    }

    /// Adds a line of the block.
    void add(String line) {
        String[] words = line.split(" ");
        String[] rest = Arrays.copyOfRange(words, 1, words.length);
        switch (words[0]) {
            case "cluster" -> definition.clusterScoped();
            case "short" -> definition.shortNames(rest);
            case "categories" -> definition.categories(rest);
            case "deprecated" -> definition.deprecated(String.join(" ", rest));
            case "subresources" -> subresources(rest);
            case "actions" -> actions(rest);
            case "connects" -> connects(rest);
            case "scale" -> scale();
            case "names" -> names = nameRule(rest[0]);
            case "select" -> selectable(rest);
            case "key" -> key = rest[0];
            case "column" -> columns.add(line.substring("column ".length()));
            case "column-name" -> columns.nameCell(rest[0]);
            case "age" -> columns.age();
            case "created-at" -> columns.createdAt();
            case "ageless" -> columns.withoutAge();
            default ->
                    flags.add(
                            KindRow.Flag.valueOf(
                                    words[0].replace('-', '_').toUpperCase(Locale.ROOT)));
        }
    }

    private static Function<String, List<String>> nameRule(String name) {
        return switch (name) {
            case "dnsLabel" -> NameRules::dnsLabel;
            case "dns1035Label" -> NameRules::dns1035Label;
            case "pathSegment" -> NameRules::pathSegment;
            case "ipAddress" -> IpAddressValidation::problems;
            default -> throw new IllegalArgumentException("no such rule for names: " + name);
        };
    }

    /// @param written `NAME` or `NAME:VERB,VERB`
    private void subresources(String... written) {
        for (String each : written) {
            int colon = each.indexOf(':');
            if (colon < 0) {
                definition.subresource(each, STATUS_VERBS);
            } else {
                definition.subresource(
                        each.substring(0, colon), each.substring(colon + 1).split(","));
            }
        }
    }

    /// @param written `NAME=GROUP/VERSION/KIND`, without GROUP for the core group
    private void actions(String... written) {
        for (String each : written) {
            String[] parts = each.substring(each.indexOf('=') + 1).split("/");
            int last = parts.length - 1;
            GroupVersionKind body =
                    new GroupVersionKind(last == 2 ? parts[0] : "", parts[last - 1], parts[last]);
            definition.subresource(
                    new ResourceDefinition.Subresource(
                            each.substring(0, each.indexOf('=')), body, List.of("create")));
        }
    }

    /// @param written `NAME=KIND`, with a kind of the core group
    private void connects(String... written) {
        for (String each : written) {
            String[] parts = each.split("=");
            List<String> verbs =
                    parts[0].equals("proxy")
                            ? List.of("create", "delete", "get", "patch", "update")
                            : List.of("create", "get");
            definition.subresource(
                    new ResourceDefinition.Subresource(
                            parts[0], new GroupVersionKind("", "v1", parts[1]), verbs));
        }
    }

    private void scale() {
        definition.subresource(
                new ResourceDefinition.Subresource("scale", SCALE, List.of(STATUS_VERBS)));
    }

    /// @param written each `LABEL`, `LABEL=ABSENT`, or these with `LABEL@PATH`
    private void selectable(String... written) {
        for (String each : written) {
            String[] parts = each.split("=");
            String[] names = parts[0].split("@");
            String absent = parts.length == 1 ? "" : parts[1];
            selectable.add(SelectableField.at(names[0], names[names.length - 1], absent));
        }
    }

    KindRow build() {
        definition.columns(columns.build().toArray(TableColumn[]::new)).selectable(selectable);
        return new KindRow(definition.build(), "/registry/" + key + "/", names, flags);
    }
}
