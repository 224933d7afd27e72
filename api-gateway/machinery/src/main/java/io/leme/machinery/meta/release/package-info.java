/// The releases of Kubernetes that can be served, and their feature gates.
///
/// `Features` is the value that all other code asks. It is fixed at the start, and passed on like
/// any other setting. The gates and their defaults come from the generated table
/// `feature-gates.txt`.
@NullMarked
package io.leme.machinery.meta.release;

import org.jspecify.annotations.NullMarked;
