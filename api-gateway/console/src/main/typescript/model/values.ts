import type { Value } from "../api/keys";

const CONTEXT_LINES = 2;
/** Pairs of lines that a diff compares. Beyond that, all between the common ends is replaced. */
const MAX_PAIRS = 1_000_000;
const MAX_INDENT = 20;

/** Lines that were removed, were added or stayed. */
export interface Hunk {
  sign: "-" | "+" | " ";
  lines: string[];
}

export function isCut({ base64, size }: Value): boolean {
  return atob(base64).length < size;
}

/** Indented JSON, text, or a hex dump. */
export function displayed(value: Value): string {
  const text = textOf(value);
  if (text !== undefined) return indented(text);
  const rows = atob(value.base64).match(/.{1,8}/gs) ?? [];
  return rows
    .map((row, index) => {
      const offset = (index * 8).toString(16).padStart(4, "0");
      const bytes = Array.from(row, hex).join(" ");
      return `${offset}  ${bytes.padEnd(23)}  ${row.replace(/[^ -~]/g, ".")}`;
    })
    .join("\n");
}

/** Undefined for a binary value. */
function textOf(value: Value): string | undefined {
  const bytes = Uint8Array.from(atob(value.base64), (byte) => byte.charCodeAt(0));
  try {
    // A value may have been cut within a character.
    const text = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes, {
      stream: isCut(value),
    });
    return /(?![\t\r\n])\p{Cc}/u.test(text) ? undefined : text;
  } catch {
    return undefined;
  }
}

function hex(byte: string): string {
  return byte.charCodeAt(0).toString(16).padStart(2, "0");
}

/** Works on the text, because parsed JSON loses the digits of large numbers. */
function indented(text: string): string {
  try {
    JSON.parse(text);
  } catch {
    return text;
  }
  let depth = 0;
  const newLine = (step: number) => `\n${"  ".repeat(Math.min((depth += step), MAX_INDENT))}`;
  return text.replace(/"(?:\\.|[^"\\])*"|\{}|\[]|[{}[\],:\s]/g, (token) => {
    if (token === "{" || token === "[") return token + newLine(1);
    if (token === "}" || token === "]") return newLine(-1) + token;
    return token === "," ? token + newLine(0) : token === ":" ? ": " : token.trim();
  });
}

/** Binary values break after each word, since one more byte would shift all rows of a hex dump. */
function linesOf(value?: Value): string[] {
  if (!value) return [];
  const text = textOf(value);
  if (text !== undefined) return indented(text).split("\n");
  const parts = atob(value.base64).split(/(?<=[ -~]{4})(?=[^ -~])/);
  return parts.map((part) => part.replace(/[^ -~]|\\/g, (byte) => `\\x${hex(byte)}`));
}

/** The lines that differ, with some around them. Empty if none does. */
export function diff(before?: Value, after?: Value): Hunk[] {
  const hunks: Hunk[] = [];
  for (const [sign, line] of edits(linesOf(before), linesOf(after))) {
    const last = hunks.at(-1);
    if (last?.sign === sign) last.lines.push(line);
    else hunks.push({ sign, lines: [line] });
  }
  hunks.forEach(({ sign, lines }, index) => {
    const head = index > 0 ? CONTEXT_LINES : 0;
    const hidden = lines.length - head - (index < hunks.length - 1 ? CONTEXT_LINES : 0);
    if (sign === " " && hidden > 1) lines.splice(head, hidden, "⋯");
  });
  return hunks.some(({ sign }) => sign !== " ") ? hunks : [];
}

/** Keeps a longest common subsequence. */
function* edits(a: string[], b: string[]): Generator<[Hunk["sign"], string]> {
  let [start, endA, endB] = [0, a.length, b.length];
  while (start < endA && a[start] === b[start]) yield [" ", a[start++] ?? ""];
  while (start < Math.min(endA, endB) && a[endA - 1] === b[endB - 1])
    [endA, endB] = [endA - 1, endB - 1];
  const cell = (i: number, j: number) => (i - start) * (endB - start + 1) + j - start;
  const lengths = new Uint16Array(cell(endA, endB) > MAX_PAIRS ? 0 : cell(endA, endB));
  const common = (i: number, j: number) => lengths[cell(i, j)] ?? 0;
  for (let i = endA - 1; i >= start && lengths.length > 0; i--) {
    for (let j = endB - 1; j >= start; j--) {
      lengths[cell(i, j)] =
        a[i] === b[j] ? common(i + 1, j + 1) + 1 : Math.max(common(i + 1, j), common(i, j + 1));
    }
  }
  for (let [i, j] = [start, start]; i < endA || j < endB;) {
    if (i < endA && j < endB && a[i] === b[j]) {
      yield [" ", a[i++] ?? ""];
      j++;
    } else if (j === endB || (i < endA && common(i + 1, j) >= common(i, j + 1))) {
      yield ["-", a[i++] ?? ""];
    } else {
      yield ["+", b[j++] ?? ""];
    }
  }
  for (const line of a.slice(endA)) yield [" ", line];
}
