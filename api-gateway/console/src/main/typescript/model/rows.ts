import { parseDuration } from "./time";

export interface Column {
  name: string;
  /** Shown only on request, as by `kubectl get -o wide`. */
  wide: boolean;
  /** The characters of its longest cell. */
  length: number;
}

/** An object in a table. It never changes: a change of the object makes a new row. */
export interface Row {
  key: string;
  /** Higher in each row that is made later. */
  serial: number;
  resourceVersion: string;
  createdMillis: number;
  cells: string[];
  /** What a filter searches: cells and labels, in lower case. */
  text: string;
}

/** Keeps the items whose text has every word of the filter, and none that follows a `!`. */
export function filtered<T extends { text: string }>(items: T[], filter: string): T[] {
  const words = filter.toLowerCase().split(/\s+/);
  const wanted = words.filter((word) => word && !word.startsWith("!"));
  const unwanted = words.filter((word) => /^!./.test(word)).map((word) => word.slice(1));
  if (wanted.length + unwanted.length === 0) return items;
  return items.filter(
    ({ text }) =>
      wanted.every((word) => text.includes(word)) && !unwanted.some((word) => text.includes(word)),
  );
}

/** A text whose order is that of people: `web-9` before `web-10`, and `59s` before `2m`. */
export function sortKey(cell: string): string {
  const text = String(parseDuration(cell) ?? cell);
  return text.toLowerCase().replace(/\d+/g, (digits) => digits.padStart(13, "0"));
}

/**
 * Sorts the rows of one table again and again. It starts from its last result, so that after a few
 * changes the sort is a merge of two runs, and takes linear time.
 */
export class RowOrder {
  private entries: { row: Row; key: string }[] = [];
  private newestSerial = -1;

  constructor(
    private readonly keyOf: (row: Row) => string,
    private readonly descending: boolean,
  ) {}

  sorted(rows: ReadonlyMap<string, Row>): Row[] {
    const known = this.newestSerial;
    const entries = this.entries.filter(({ row }) => rows.get(row.key) === row);
    for (const row of rows.values()) {
      if (row.serial <= known) continue;
      entries.push({ row, key: this.keyOf(row) });
      this.newestSerial = Math.max(this.newestSerial, row.serial);
    }
    const sign = this.descending ? -1 : 1;
    entries.sort((a, b) => sign * (compare(a.key, b.key) || compare(a.row.key, b.row.key)));
    this.entries = entries;
    return entries.map(({ row }) => row);
  }
}

function compare(a: string, b: string): number {
  return a === b ? 0 : a < b ? -1 : 1;
}
