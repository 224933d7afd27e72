package io.leme.controllers.ipam;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.Controller;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.InformerEvent;
import io.leme.controllers.informer.ObjectIndex;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.format.IpNetwork;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Gives each node without `spec.podCIDR` a /24 of the cluster's network that overlaps no other
/// node's range, as the node IPAM controller does.
///
/// Threads: any.
public final class PodRanges {
    /// The prefix length of a node's range.
    public static final int NODE_PREFIX_LENGTH = 24;

    private static final long RANGE_SIZE = 1L << (Integer.SIZE - NODE_PREFIX_LENGTH);

    private static final ObjectIndex WITHOUT_RANGE =
            new ObjectIndex(node -> hasRange(node.spec()) ? List.of() : List.of(""));

    private final ControllerContext context;
    private final ApiClient client;
    private final Informer nodes;
    private final Ipv4Range cluster;
    private final Reservations reservations;
    private final Controller controller;

    private PodRanges(ControllerContext context, Ipv4Range cluster) {
        this.context = context;
        this.client = context.clientOf("node-controller");
        this.nodes = context.informer(ApiKind.NODE);
        this.cluster = cluster;
        this.reservations =
                new Reservations(nodes, new ObjectIndex(node -> occupied(cluster, node)));
        this.controller = context.controller("node-ipam", 4, this::sync);
    }

    /// @param clusterCidr empty to give nodes no ranges
    public static PodRanges register(ControllerContext context, Optional<IpNetwork> clusterCidr) {
        var self =
                new PodRanges(context, clusterCidr.map(Ipv4Range::of).orElse(new Ipv4Range(0, 0)));
        if (clusterCidr.isPresent()) {
            context.listen(self.nodes, self::onNode);
        }
        return self;
    }

    /// The first addresses of the cluster's ranges that overlap that of a node, which may be of any
    /// size.
    private static List<String> occupied(Ipv4Range cluster, KubeObject node) {
        List<String> found = new ArrayList<>();
        Ipv4Range.ofNode(node)
                .ifPresent(own -> {
                    long from = Math.max(own.first() - own.first() % RANGE_SIZE, cluster.first());
                    for (long at = from;
                            at < Math.min(own.end(), cluster.end());
                            at += RANGE_SIZE) {
                        found.add(cluster.address(at - cluster.first()));
                    }
                });
        return found;
    }

    /// Sets the range of a node that is about to be written, unless it has one or none is free.
    public void addTo(ObjectNode node) {
        if (!hasRange(node.path("spec"))) {
            reservations
                    .reserve(
                            NamespacedName.of(ObjectMeta.of(node)),
                            cluster.size() / RANGE_SIZE,
                            number -> cluster.address(number * RANGE_SIZE))
                    .map(address -> address + "/" + NODE_PREFIX_LENGTH)
                    .ifPresent(range ->
                            node.withObjectProperty("spec")
                                    .put("podCIDR", range)
                                    .putArray("podCIDRs")
                                    .add(range));
        }
    }

    private static boolean hasRange(JsonNode spec) {
        return !spec.path("podCIDRs").isEmpty();
    }

    private void onNode(InformerEvent change) {
        KubeObject node = change.object();
        if (change instanceof InformerEvent.Deleted) {
            reservations.release(node.key());
            controller.enqueueAll(nodes.indexed(WITHOUT_RANGE, ""));
        } else if (hasRange(node.spec())) {
            reservations.release(node.key());
        } else {
            controller.enqueue(node.key());
        }
    }

    private void sync(NamespacedName key) {
        Optional<KubeObject> waiting = nodes.get(key).filter(node -> !hasRange(node.spec()));
        if (waiting.isEmpty()) {
            reservations.release(key);
            return;
        }
        KubeObject written = client.update(waiting.get(), this::addTo);
        if (!hasRange(written.spec())) {
            context.events(client, "cidrAllocator")
                    .normal(
                            written,
                            "CIDRNotAvailable",
                            "Node " + key.name() + " status is now: CIDRNotAvailable");
        }
    }
}
