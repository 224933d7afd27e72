/// What a test says about faults: single ones as a [Fault][io.leme.test.fault.Fault], mixes under
/// many seeds as a [ChaosTest][io.leme.test.fault.ChaosTest], and the clients that meet none as
/// [Calm][io.leme.test.fault.Calm]. `io.leme.test.Faults` takes them to the server.
@NullMarked
package io.leme.test.fault;

import org.jspecify.annotations.NullMarked;
