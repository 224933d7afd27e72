import type { Change, NetChange } from "../api/history";
import { objectKey } from "../api/kinds";
import { printable } from "./printable";

/** A line of the history page: a change, or with `folded` a run of heartbeats that starts with it. */
export interface ChangeRow {
  key: string;
  change: Change;
  folded?: number;
  /** What a filter searches. */
  text: string;
}

export function userOf({ author }: Change): string {
  return author?.user ?? author?.storeUser ?? "";
}

export function changeRow(change: Change): ChangeRow {
  const text = `${searchText(change)} ${userOf(change)}`.toLowerCase();
  return { key: change.metadata.name, change, text };
}

export function searchText({ type, object, differences = [] }: NetChange): string {
  const words = differences
    .flatMap(({ path, before, after }) => [path, before, after])
    .filter((value) => value !== undefined)
    .map(valueText);
  return printable([type, object.kind, objectKey(object), ...words].join(" ")).toLowerCase();
}

/**
 * Puts one row in the place of each run of heartbeats, unless it is unfolded. A run has the key of
 * its oldest change, which stays when newer ones arrive.
 */
export function foldHeartbeats(rows: ChangeRow[], unfolded: ReadonlySet<string>): ChangeRow[] {
  const result: ChangeRow[] = [];
  let run: ChangeRow[] = [];
  const endRun = () => {
    const [newest, oldest] = [run[0], run.at(-1)];
    if (newest && oldest && run.length > 1 && !run.some(({ key }) => unfolded.has(key))) {
      result.push({ ...newest, key: oldest.key, folded: run.length });
    } else {
      result.push(...run);
    }
    run = [];
  };
  for (const row of rows) {
    if (row.change.heartbeat) {
      run.push(row);
    } else {
      endRun();
      result.push(row);
    }
  }
  endRun();
  return result;
}

/** One line about the differences: the most telling with its values, and the number of the others. */
export function summary({ differences = [], omitted = 0, unreadable }: NetChange): string {
  const first =
    differences.find(({ path }) => !/^(metadata|status)\b/.test(path)) ?? differences[0];
  if (!first) return unreadable ?? "";
  // The last field, after the key of the item that has it: `web.image`.
  const [last = "", parent = ""] = first.path.split(/\.(?![^[]*])/).reverse();
  const field = [/\[(.*)]$/.exec(parent)?.[1], last].filter(Boolean).join(".");
  const others = differences.length - 1 + omitted;
  const [before, after] = [first.before, first.after].map((value) =>
    value === undefined ? "none" : typeof value === "object" ? "…" : valueText(value),
  );
  const text = before === after ? field : `${field}: ${[before, after].join(" → ")}`;
  return others > 0 ? `${text}, and ${others} more` : text;
}

/** A value as people read it. A string has quotes only if it could be taken for another type. */
export function valueText(value: unknown): string {
  const plain = typeof value === "string" && !/^(|true|false|null|-?[\d.]+)$/.test(value);
  return plain ? value : JSON.stringify(value, null, 2);
}

/** Service accounts by their names, without the prefix that all of them have. */
export function shortUser(user: string): string {
  return user.replace(/^system:serviceaccount:kube-system:|^system:(serviceaccount:)?/, "");
}
