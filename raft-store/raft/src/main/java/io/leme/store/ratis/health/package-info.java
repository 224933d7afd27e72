/// The one judgment of a member's health.
///
/// Twice in an election timeout, [HealthMonitor] measures this member ([Vitals]), exchanges a
/// [HealthReport] with every other one, and asks [HealthJudge] for a verdict. Each member judges
/// only itself. A verdict decides who leads and who serves clients, and never what is committed, so
/// a wrong one costs time but no data.
@NullMarked
package io.leme.store.ratis.health;

import org.jspecify.annotations.NullMarked;
