/// Patches: JSON patch (RFC 6902), JSON merge patch (RFC 7386) and Kubernetes' strategic merge
/// patch.
///
/// A patch is parsed once and can be applied repeatedly: the update loop applies it again after a
/// write conflict. Applying never changes its argument. A patch that can't be parsed is answered
/// with 400, one that can't be applied with 422.
@NullMarked
package io.leme.machinery.codec.patch;

import org.jspecify.annotations.NullMarked;
