/// Records and checks histories, in the same way for all campaigns.
///
/// Clients add what they observe to a [Recording], and a watch adds the events of every revision.
/// Checks are pure functions of the resulting [RecordedHistory]. They are tested in each round, on
/// copies of that history with an [Anomaly].
@NullMarked
package io.leme.bench.verify.recording;

import org.jspecify.annotations.NullMarked;
