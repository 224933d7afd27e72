/// [KindRules], the interface for behaviour of a kind that the tables can't describe, and its
/// implementations for volumes, nodes, quotas, devices, admission policies, flow control and other
/// small kinds.
@NullMarked
package io.leme.gateway.kind.rules;

import org.jspecify.annotations.NullMarked;
