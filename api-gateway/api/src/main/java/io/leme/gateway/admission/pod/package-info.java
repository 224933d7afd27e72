/// Properties of a pod that admission, validation and authorization share: its containers, its
/// resource usage, its QoS class and the objects that it references.
@NullMarked
package io.leme.gateway.admission.pod;

import org.jspecify.annotations.NullMarked;
