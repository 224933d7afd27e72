package io.leme.gateway.kind.network;

import io.leme.machinery.view.ApiEnum;

/// Whether a node sends the traffic of a service to all endpoints or only to its own.
enum TrafficPolicy implements ApiEnum {
    CLUSTER,
    LOCAL
}
