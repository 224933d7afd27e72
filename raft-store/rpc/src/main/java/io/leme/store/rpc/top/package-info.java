/// Leme's service `lemepb.Top`: the prefixes and clients with the most traffic, and the space.
///
/// Each member counts the calls that it serves, because only it knows their addresses and user
/// agents. The member that is asked adds up the counts of all, and then removes what the caller may
/// not read.
@NullMarked
package io.leme.store.rpc.top;

import org.jspecify.annotations.NullMarked;
