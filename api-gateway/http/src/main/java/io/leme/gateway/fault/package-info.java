/// Injects faults into the requests of chosen users, as objects of the kind `FaultRule` ask for.
/// Only `leme up` serves that kind, for tests.
///
/// Terms. A *target* is a request or an event of a watch. Each rule that selects it *picks* at most
/// one fault, and *injects* it if the state of the cluster allows that.
///
/// Invariants. A pick depends only on the seed, the target, and its ordinal among equal targets. A
/// watch never skips or reorders an event: it holds one back, or ends before it. Requests from
/// within the process and for the group of the rules are never affected. Without rules, a request
/// or an event costs one volatile read.
@NullMarked
package io.leme.gateway.fault;

import org.jspecify.annotations.NullMarked;
