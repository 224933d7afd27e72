/// The replicated log on Apache Ratis. Only this package and those below it import Ratis, and no
/// type of Ratis leaves them.
///
/// [RatisNode] is one running member, [NodeAssembly] creates and connects its parts. Ratis calls
/// [StateMachineBridge] on its apply thread, and ends the member through [Supervisor] when it
/// fails.
///
/// An entry is *applied* when its effects are in the [io.leme.store.consensus.ReplicatedState], and
/// *durable* when they survive a crash without the log.
///
/// docs/internals/ratis.md lists the gaps of Ratis and the classes that close them.
@NullMarked
package io.leme.store.ratis;

import org.jspecify.annotations.NullMarked;
