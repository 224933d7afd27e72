package io.leme.controllers.endpoint;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.ObjectController;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.format.IpAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Copies the Endpoints of each service without a selector into EndpointSlices.
public final class EndpointMirroringController extends ObjectController {
    private static final String ACCOUNT = "endpointslicemirroring-controller";
    private static final int MAX_ADDRESSES_PER_SUBSET = 1000;
    private static final int WORKERS = 2;
    private static final List<String> UNMIRRORED_ANNOTATIONS =
            List.of(SliceWriter.TRIGGER_TIME, "kubectl.kubernetes.io/last-applied-configuration");

    private final Informer endpoints;
    private final SliceWriter writer;

    private EndpointMirroringController(ControllerContext context) {
        super(context, ApiKind.SERVICE, WORKERS, ACCOUNT, "endpoint-slice-mirroring-controller");
        this.endpoints = context.informer(ApiKind.ENDPOINTS);
        this.writer =
                new SliceWriter(context, client, ACCOUNT + ".k8s.io", MAX_ADDRESSES_PER_SUBSET);
    }

    public static void register(ControllerContext context) {
        var self = new EndpointMirroringController(context);
        self.controller.watch(self.objects);
        self.controller.watch(self.endpoints);
        self.writer.listen(context, self.controller::enqueue);
    }

    @Override
    protected void sync(KubeObject service) {
        endpoints
                .get(service.key())
                .filter(source -> service.asService().selector().isEmpty() && isMirrored(source))
                .ifPresentOrElse(this::mirror, () -> forget(service.key()));
    }

    @Override
    protected void forget(NamespacedName key) {
        writer.deleteAll(key);
    }

    private static boolean isMirrored(KubeObject source) {
        return !"true".equals(source.label("endpointslice.kubernetes.io/skip-mirror"))
                && source.annotation("control-plane.alpha.kubernetes.io/leader").isEmpty();
    }

    private void mirror(KubeObject source) {
        List<SliceContent> wanted = new ArrayList<>();
        int skipped = 0;
        for (EndpointSubset subset : EndpointSubset.repack(EndpointSubset.listOf(source))) {
            wanted.addAll(contents(subset));
            skipped += Math.max(0, subset.size() - MAX_ADDRESSES_PER_SUBSET);
        }
        if (skipped > 0) {
            events.warning(
                    source,
                    "TooManyAddressesToMirror",
                    ("A max of %d addresses can be mirrored to EndpointSlices per Endpoints subset."
                                    + " %d addresses were skipped")
                            .formatted(MAX_ADDRESSES_PER_SUBSET, skipped));
        }
        ObjectNode labels = JsonNodeFactory.instance.objectNode();
        source.meta().labels().forEach(labels::put);
        writer.write(source, labels, annotations -> copyAnnotations(source, annotations), wanted);
    }

    private static void copyAnnotations(KubeObject source, ObjectNode target) {
        source.meta().annotations().forEach(target.removeAll()::put);
        target.remove(UNMIRRORED_ANNOTATIONS);
    }

    private static List<SliceContent> contents(EndpointSubset subset) {
        Map<String, List<JsonNode>> byFamily =
                Stream.concat(
                                subset.ready().stream().map(address -> endpoint(address, true)),
                                subset.notReady().stream().map(address -> endpoint(address, false)))
                        .limit(MAX_ADDRESSES_PER_SUBSET)
                        .collect(
                                Collectors.groupingBy(endpoint ->
                                        SelectingService.familyOf(
                                                endpoint.at("/addresses/0").asText())));
        return byFamily.entrySet().stream()
                .map(group -> new SliceContent(group.getKey(), subset.ports(), group.getValue()))
                .toList();
    }

    /// All fields of an address but `ip` have the same name in a slice.
    private static JsonNode endpoint(JsonNode address, boolean ready) {
        ObjectNode endpoint = address.deepCopy();
        String ip = endpoint.remove("ip").asText();
        endpoint.putArray("addresses").add(IpAddress.parse(ip).map(IpAddress::toString).orElse(ip));
        endpoint.putObject("conditions").put("ready", ready);
        return endpoint;
    }
}
