/// Shares a member's time among its clients, by what their requests cost. A *flow* is the requests
/// of one identity on one connection. Identities get equal shares, and divide them equally among
/// their flows. Only the order and time of requests depend on this package, never the state.
@NullMarked
package io.leme.store.fairness;

import org.jspecify.annotations.NullMarked;
