/// Injects faults. [FaultCatalogue] is their catalogue. [StoreFaults] and [ClientFaults] choose
/// their victims and parameters at random, for the kinds that the command line names.
@NullMarked
package io.leme.testbed.fault;

import org.jspecify.annotations.NullMarked;
