/// The metrics of the gateway, with the names that kube-apiserver gives them, so that existing
/// dashboards work.
///
/// Invariant: every label has a bounded number of values, whatever clients send.
@NullMarked
package io.leme.gateway.telemetry;

import org.jspecify.annotations.NullMarked;
