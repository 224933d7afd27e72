/// The controllers of dynamic resource allocation: ResourceClaims from templates, their release
/// when their pods have ended, and evictions for tainted devices. The scheduler allocates.
///
/// Only claims are followed from the start, because one may be left from an earlier run. The
/// informers of templates, slices and taint rules begin when a pod or a claim needs them.
@NullMarked
package io.leme.controllers.device;

import org.jspecify.annotations.NullMarked;
