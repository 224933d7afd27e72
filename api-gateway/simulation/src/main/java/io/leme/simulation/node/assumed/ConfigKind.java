package io.leme.simulation.node.assumed;

import io.leme.machinery.apiclient.ApiKind;

/// The kinds of objects that can be assumed, and their names in commands.
enum ConfigKind {
    SECRET("secret", "secret\\s+(?:generic|tls|docker-registry)"),
    CONFIG_MAP("config[-_]?map", "(?:configmap|cm)");

    private final String word;
    private final String subcommand;

    ConfigKind(String word, String subcommand) {

        this.word = word;
        this.subcommand = subcommand;
    }

    ApiKind api() {
        return this == SECRET ? ApiKind.SECRET : ApiKind.CONFIG_MAP;
    }

    /// A regular expression for the kind in the name of a flag or a variable.
    String word() {
        return word;
    }

    /// A regular expression for what precedes the name in `kubectl create`.
    String creation() {
        return "create\\s+" + subcommand + "\\s+";
    }
}
