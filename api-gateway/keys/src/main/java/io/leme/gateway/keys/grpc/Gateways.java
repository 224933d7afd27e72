package io.leme.gateway.keys.grpc;

import java.util.List;
import java.util.function.Supplier;

/// The gateways of a cluster, which etcd's clients take for its members.
///
/// @param ownUrl of this gateway
/// @param urls of the others, and perhaps of this one
/// @param clusterName is the same on all of them; asked until it has answered once
public record Gateways(String ownUrl, Supplier<List<String>> urls, Supplier<String> clusterName) {}
