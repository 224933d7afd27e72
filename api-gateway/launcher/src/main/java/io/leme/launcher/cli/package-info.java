/// The commands of the launcher: `leme up`, `leme env` and `leme gateway`.
///
/// `leme up` starts a single-member store and a gateway in one process; `leme gateway` starts the
/// gateway alone. Both create missing keys and certificates, hold a lock on their data directory,
/// and close in reverse order what they started. An error is printed in one message, without a
/// stack trace.
@NullMarked
package io.leme.launcher.cli;

import org.jspecify.annotations.NullMarked;
