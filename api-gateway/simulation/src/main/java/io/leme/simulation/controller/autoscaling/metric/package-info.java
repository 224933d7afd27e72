/// The values of `Pods`, `Object` and `External` metrics, in thousandths of their unit. An
/// annotation has precedence; without one, the server of an `APIService` is asked, if there is one.
@NullMarked
package io.leme.simulation.controller.autoscaling.metric;

import org.jspecify.annotations.NullMarked;
