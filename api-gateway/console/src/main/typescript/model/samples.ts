import type { Calls, Store } from "../api/stores";

/** What happened between two readings of a store's counters. Null is a gap in a plot. */
export interface Sample {
  seconds: number;
  revisions: number | null;
  reads: number | null;
  writes: number | null;
  failures: number | null;
  readMedian: number | null;
  readP99: number | null;
  writeMedian: number | null;
  writeP99: number | null;
}

export function sampleBetween(before: Store, after: Store): Sample {
  const elapsed = (Date.parse(after.time) - Date.parse(before.time)) / 1000;
  // Counters start again with their process, and a revision goes back after a restore.
  const comparable = before.calls.since === after.calls.since && elapsed > 0;
  const rate = (count: number) => (comparable && count >= 0 ? count / elapsed : null);
  const reads = subtract(after.calls.reads, before.calls.reads);
  const writes = subtract(after.calls.writes, before.calls.writes);
  const latency = (calls: Calls, rank: number) =>
    comparable ? quantile(rank, calls, after.calls.bucketSeconds) : null;
  return {
    seconds: Date.parse(after.time) / 1000,
    revisions: rate(Number(after.revision) - Number(before.revision)),
    reads: rate(reads.count),
    writes: rate(writes.count),
    failures: rate(reads.failed + writes.failed),
    readMedian: latency(reads, 0.5),
    readP99: latency(reads, 0.99),
    writeMedian: latency(writes, 0.5),
    writeP99: latency(writes, 0.99),
  };
}

function subtract(after: Calls, before: Calls): Calls {
  return {
    count: after.count - before.count,
    failed: after.failed - before.failed,
    buckets: after.buckets.map((count, index) => count - (before.buckets[index] ?? 0)),
  };
}

/** Interpolates within a bucket, as `histogram_quantile` of Prometheus does. */
function quantile(rank: number, { count, buckets }: Calls, bounds: number[]): number | null {
  if (count <= 0) return null;
  const index = buckets.findIndex((within) => within >= rank * count);
  const [upper, within] = [bounds[index], buckets[index]];
  if (upper === undefined || within === undefined) return bounds.at(-1) ?? null;
  const [lower, below] = [bounds[index - 1] ?? 0, buckets[index - 1] ?? 0];
  return lower + ((upper - lower) * (rank * count - below)) / (within - below);
}
