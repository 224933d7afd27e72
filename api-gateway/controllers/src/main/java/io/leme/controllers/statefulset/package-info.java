/// The StatefulSet controller. A set has one pod for each ordinal of its range, named
/// `SET-ORDINAL`, and for each pod one claim from each claim template. A pod outside of the range
/// is *condemned*. The *current* revision is that of the last completed rollout, the *update*
/// revision that of the present template.
@NullMarked
package io.leme.controllers.statefulset;

import org.jspecify.annotations.NullMarked;
