/// Reads JSON and YAML into trees, with the rules and the errors of the parsers of kube-apiserver.
/// Knows nothing of kinds.
@NullMarked
package io.leme.machinery.codec.syntax;

import org.jspecify.annotations.NullMarked;
