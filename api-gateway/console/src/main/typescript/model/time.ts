const UNIT_SECONDS: Record<string, number> = { y: 365 * 86400, d: 86400, h: 3600, m: 60, s: 1 };

/** The seconds of a duration such as `90s` or `2h5m`. */
export function parseDuration(text: string): number | undefined {
  if (!/^(\d+[ydhms])+$/.test(text)) return undefined;
  let seconds = 0;
  for (const [, count, unit = ""] of text.matchAll(/(\d+)(.)/g)) {
    seconds += Number(count) * (UNIT_SECONDS[unit] ?? 0);
  }
  return seconds;
}

/** An age in its largest unit that gives at least 2. */
export function formatAge(millis: number): string {
  const seconds = Math.max(0, Math.floor(millis / 1000));
  const [unit, size] = Object.entries(UNIT_SECONDS).find(([, s]) => seconds >= 2 * s) ?? ["s", 1];
  return `${Math.floor(seconds / size)}${unit}`;
}

/** The local time, and before it the date unless that is today. */
export function formatTime(time: string | number, now = new Date()): string {
  const at = new Date(time);
  const clock = [at.getHours(), at.getMinutes(), at.getSeconds()].map(twoDigits).join(":");
  return dateOf(at) === dateOf(now) ? clock : `${dateOf(at)} ${clock}`;
}

function dateOf(time: Date): string {
  return [time.getFullYear(), time.getMonth() + 1, time.getDate()].map(twoDigits).join("-");
}

function twoDigits(value: number): string {
  return String(value).padStart(2, "0");
}

/**
 * The API's name for a moment that somebody typed: `now`, `oldest`, a revision, `10m` (ago),
 * `14:05` (the last time that the clock showed it), or a date and a time.
 */
export function parseMoment(typed: string, now = new Date()): string | undefined {
  const text = typed.trim();
  if (/^(now|oldest|\d+)$/.test(text)) return text;
  const ago = parseDuration(text.replace(/ ago$/, ""));
  let time: Date;
  if (ago !== undefined) {
    time = new Date(now.getTime() - ago * 1000);
  } else if (/^\d?\d:\d\d(:\d\d)?$/.test(text)) {
    time = new Date(`${dateOf(now)}T${text.replace(/^\d:/, "0$&")}`);
    if (time > now) time.setDate(time.getDate() - 1);
  } else if (/^\d{4}-\d\d-\d\d[ T]\d\d:\d\d/.test(text)) {
    time = new Date(text.replace(" ", "T"));
  } else {
    return undefined;
  }
  return Number.isNaN(time.getTime()) ? undefined : time.toISOString();
}
