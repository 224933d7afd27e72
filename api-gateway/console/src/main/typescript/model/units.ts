export function formatCount(count: number): string {
  return count.toLocaleString("en-US");
}

export function countOf(count: number, singular: string): string {
  return `${formatCount(count)} ${singular}${count === 1 ? "" : "s"}`;
}

/** Three significant digits, without zeros at the end. */
function short(value: number): string {
  return formatCount(value >= 100 ? Math.round(value) : Number(value.toPrecision(3)));
}

export function formatRate(perSecond: number): string {
  if (perSecond >= 10_000) return `${short(perSecond / 1000)}k`;
  return short(Math.round(perSecond * 100) / 100);
}

export function formatBytes(bytes: number): string {
  const units = ["B", "KiB", "MiB", "GiB", "TiB"];
  const power = Math.min(units.length - 1, Math.floor(Math.log2(Math.max(bytes, 1)) / 10));
  return `${short(Math.round(bytes) / 1024 ** power)} ${units[power] ?? ""}`;
}

export function formatSeconds(seconds: number): string {
  return seconds >= 1 ? `${short(seconds)} s` : `${short(seconds * 1000)} ms`;
}
