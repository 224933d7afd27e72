/// The functions that Kubernetes adds to CEL: lists, regular expressions, quantities, IP addresses
/// and CIDRs, URLs, formats and semantic versions.
///
/// Names, results and error messages are those of Kubernetes. The extensions for strings, sets,
/// optional values and two-variable comprehensions come from the CEL library itself.
///
/// [io.leme.gateway.cel.library.FunctionLibrary] adds the functions to a compiler.
@NullMarked
package io.leme.gateway.cel.library;

import org.jspecify.annotations.NullMarked;
