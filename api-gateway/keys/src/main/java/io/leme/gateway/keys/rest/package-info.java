/// The REST API for the keys of a namespace, which `openapi.yaml` beside these classes describes.
/// Requests become the messages of etcd's API, and so share all else with gRPC.
@NullMarked
package io.leme.gateway.keys.rest;

import org.jspecify.annotations.NullMarked;
