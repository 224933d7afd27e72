import type { Histogram, Reading } from "../api/stores";

export const WINDOW_SECONDS = 300;
/** A rate over less would be mostly noise. */
const MIN_INTERVAL_SECONDS = 0.5;
const LONG_INTERVAL_SECONDS = 10;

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
  syncMedian: number | null;
  syncP99: number | null;
  lag: number | null;
}

/** The samples of the last five minutes, from readings in any order. */
export function samplesOf(readings: Reading[]): Sample[] {
  const [first, ...later] = readings.toSorted((a, b) => secondsOf(a) - secondsOf(b));
  if (!first) return [];
  const start = secondsOf(later.at(-1) ?? first) - WINDOW_SECONDS;
  const samples: Sample[] = [];
  let before = first;
  for (const after of later) {
    const [from, to] = [secondsOf(before), secondsOf(after)];
    if (to - from < MIN_INTERVAL_SECONDS) continue;
    const sample = sampleBetween(before, after);
    // A rate holds for its whole interval, whereas a lag belongs to one reading.
    if (to > start && (samples.length === 0 || to - from > LONG_INTERVAL_SECONDS)) {
      samples.push({
        ...sample,
        seconds: Math.max(from, start),
        lag: before.follow?.lagSeconds ?? null,
      });
    }
    if (to > start) samples.push(sample);
    before = after;
  }
  return samples;
}

function secondsOf({ time }: Reading): number {
  return Date.parse(time) / 1000;
}

export function sampleBetween(before: Reading, after: Reading): Sample {
  const elapsed = secondsOf(after) - secondsOf(before);
  // Counters start again with their process, and a revision goes back after a restore.
  const [old, calls] =
    before.calls?.since === after.calls?.since ? [before.calls, after.calls] : [];
  const rate = (count = NaN) => (elapsed > 0 && count >= 0 ? count / elapsed : null);
  const reads = subtract(calls?.reads, old?.reads);
  const writes = subtract(calls?.writes, old?.writes);
  const failed = (of: Reading["calls"]) => (of ? of.reads.failed + of.writes.failed : NaN);
  const latency = (of: Histogram | undefined, rank: number) =>
    of && calls ? quantile(rank, of, calls.bucketSeconds) : null;
  return {
    seconds: secondsOf(after),
    revisions: rate(Number(after.revision) - Number(before.revision)),
    reads: rate(reads?.count),
    writes: rate(writes?.count),
    failures: rate(failed(calls) - failed(old)),
    readMedian: latency(reads, 0.5),
    readP99: latency(reads, 0.99),
    writeMedian: latency(writes, 0.5),
    writeP99: latency(writes, 0.99),
    syncMedian: slowestSync(before, after, 0.5),
    syncP99: slowestSync(before, after, 0.99),
    lag: after.follow?.lagSeconds ?? null,
  };
}

function slowestSync(before: Reading, { members = [] }: Reading, rank: number): number | null {
  const times = members.flatMap(({ id, status }) => {
    const old = before.members?.find((member) => member.id === id);
    const syncs = subtract(status?.syncs, old?.status?.syncs);
    return (syncs && quantile(rank, syncs, status?.syncs?.bucketSeconds ?? [])) ?? [];
  });
  return times.length > 0 ? Math.max(...times) : null;
}

function subtract(after?: Histogram, before?: Histogram): Histogram | undefined {
  if (!after || !before) return undefined;
  return {
    count: after.count - before.count,
    buckets: after.buckets.map((count, index) => count - (before.buckets[index] ?? 0)),
  };
}

/** Interpolates within a bucket, as `histogram_quantile` of Prometheus does. */
export function quantile(
  rank: number,
  { count, buckets }: Histogram,
  bounds: number[],
): number | null {
  if (count <= 0) return null;
  const index = buckets.findIndex((within) => within >= rank * count);
  const [upper, within] = [bounds[index], buckets[index]];
  if (upper === undefined || within === undefined) return bounds.at(-1) ?? null;
  const [lower, below] = [bounds[index - 1] ?? 0, buckets[index - 1] ?? 0];
  return lower + ((upper - lower) * (rank * count - below)) / (within - below);
}
