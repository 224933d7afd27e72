/// The campaign on two gateways and three members, with faults of members, gateways and the links
/// between them.
///
/// The history has the responses that clients received and the changes that the store committed,
/// and [GatewayChecks] compares the two. A version is a resourceVersion. The store itself is
/// assumed to be correct, because it has its own campaign. The clients and checks of that campaign
/// run here on the keys of namespaces.
@NullMarked
package io.leme.bench.verify.gateway;

import org.jspecify.annotations.NullMarked;
