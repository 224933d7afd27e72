package io.leme.gateway.kubeconfig;

import com.fasterxml.jackson.databind.node.MissingNode;
import io.leme.gateway.configfile.ConfigField;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The named contexts, clusters and users of kubeconfig files. They are merged as in kubectl: the
/// first file that has a current context, or an entry of some name, provides all of it.
record KubeconfigEntries(List<ConfigField> files) {
    static KubeconfigEntries read(List<Path> paths) {
        return new KubeconfigEntries(
                paths.stream().map(ConfigField::read).map(ConfigField::object).toList());
    }

    ConfigField currentContext() {
        List<ConfigField> all = files.stream().map(each -> each.at("current-context")).toList();
        return all.stream().filter(ConfigField::hasText).findFirst().orElse(all.getFirst());
    }

    /// @param kind `context`, `cluster` or `user`
    Optional<ConfigField> find(String kind, String name) {
        return files.stream()
                .flatMap(file -> file.at(kind + "s").elements().stream())
                .filter(each -> each.at("name").text().equals(name))
                .findFirst()
                .map(each -> each.at(kind).object());
    }

    /// The entry that a field refers to; an absent field if there is none.
    ConfigField named(String kind, ConfigField name) {
        Optional<ConfigField> found = find(kind, name.text());
        name.check(found.isPresent() || !name.hasText(), "there is no such " + kind);
        return found.orElse(new ConfigField(kind, MissingNode.getInstance(), name.source()));
    }
}
