/// `leme bench keys`: the latency of each operation on keys, through each API, beside etcd.
///
/// A [KeyClient] performs the operations through one API, and checks the answers. An
/// [OperationCycle] times each of them once, and the clients take turns after each cycle, so that a
/// machine whose speed drifts slows all of them alike.
@NullMarked
package io.leme.bench.keys;

import org.jspecify.annotations.NullMarked;
