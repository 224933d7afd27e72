/// Parses configuration files, and binds them to records ([ConfigField]). The reader of each file
/// is in the package that the file configures.
///
/// Invariants: a file takes effect as a whole or not at all. Unknown fields are errors by default,
/// because a misspelled rule would not be enforced. All errors are reported together, each with its
/// line and field.
@NullMarked
package io.leme.gateway.configfile;

import org.jspecify.annotations.NullMarked;
