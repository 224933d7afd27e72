/// Declares faults for tests. [Fault][io.leme.test.fault.Fault] describes a single fault,
/// [ChaosTest][io.leme.test.fault.ChaosTest] repeats a test under random faults, and
/// [Calm][io.leme.test.fault.Calm] exempts a client. `io.leme.test.Faults` injects them.
@NullMarked
package io.leme.test.fault;

import org.jspecify.annotations.NullMarked;
