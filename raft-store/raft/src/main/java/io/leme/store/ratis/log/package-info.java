/// The files of the log: who owns their directory, whether they are intact, and how much is kept.
///
/// [LogInspection] runs before Ratis opens the log. It cuts off records that were never
/// acknowledged, and refuses a log that has lost others ([UnusableLogException]). [LogRetention]
/// decides which entries may be deleted while the member runs. [LogReader] reads the entries for
/// `leme snapshot log`. [LogVerification] looks for damage while the member runs, and [LogRepair]
/// removes it before the next start.
@NullMarked
package io.leme.store.ratis.log;

import org.jspecify.annotations.NullMarked;
