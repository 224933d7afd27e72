package io.leme.gateway.history.store;

import io.leme.client.LemeClient;
import io.leme.common.top.TrafficMeter;
import io.leme.machinery.meta.GroupResource;
import java.util.function.Predicate;

/// One store of the gateway.
///
/// @param name of its object
/// @param holds whether the objects of a resource are in this store
/// @param meter counts the reads and watches of those objects at the gateway's port
public record ServedStore(
        String name, LemeClient client, Predicate<GroupResource> holds, TrafficMeter meter) {}
