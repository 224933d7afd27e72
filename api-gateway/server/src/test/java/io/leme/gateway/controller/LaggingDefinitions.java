package io.leme.gateway.controller;

import io.leme.gateway.kind.GatewayWrites;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.syntax.SingleQuotedJson;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.view.Condition;

/// Definitions that another gateway has established, and that a catalog lacks.
final class LaggingDefinitions {
    private LaggingDefinitions() {}

    static void establishBoats(ResourceCatalog catalog) {
        Resource definitions =
                catalog.find(
                                new GroupVersionResource(
                                        "apiextensions.k8s.io", "v1", "customresourcedefinitions"))
                        .orElseThrow();
        ApiObject boats =
                GatewayWrites.create(
                        definitions,
                        "",
                        SingleQuotedJson.tree(
                                """
                                {'metadata':{'name':'boats.a.example'},'spec':{'group':'a.example',
                                 'scope':'Namespaced','names':{'plural':'boats','kind':'Boat'},
                                 'versions':[{'name':'v1','served':true,'storage':true,
                                   'schema':{'openAPIV3Schema':{'type':'object'}}}]}}
                                """));
        GatewayWrites.edit(
                definitions,
                boats.name(),
                "status",
                each ->
                        each.withObject("/status")
                                .putArray("conditions")
                                .add(
                                        Condition.of(
                                                "Established", true, "InitialNamesAccepted", "")));
    }
}
