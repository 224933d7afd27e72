import { Observable } from "../model/observable";
import type { Column, Row } from "../model/rows";
import { ApiError, backoffMillis, json, lines, pause, send, withQuery } from "./client";
import { acceptAs, type Metadata, objectKey } from "./kinds";

/** The first page is small, so that it shows soon. */
const FIRST_PAGE_ROWS = 500;
const PAGE_ROWS = 5000;
const WATCH_SECONDS = 120;
/** Changes are shown together, at most this often. */
const PUBLISH_MILLIS = 200;
const accept = acceptAs("Table");

export interface Table {
  metadata: { resourceVersion?: string; continue?: string };
  columnDefinitions?: { name: string; priority: number }[] | null;
  rows?: TableRow[] | null;
}

interface TableRow {
  cells: unknown[];
  object: { metadata: Metadata };
}

type WatchEvent =
  | { type: "ADDED" | "MODIFIED" | "DELETED" | "BOOKMARK"; object: Table }
  | { type: "ERROR"; object: { code: number; message: string } };

export interface TableState {
  /** `fixed` rows are complete, and are not watched. */
  phase: "loading" | "live" | "fixed" | "reconnecting" | "failed";
  /** The first column is the namespace. */
  columns: Column[];
  /** The same map may be in later states too, and changes between them. */
  rows: ReadonlyMap<string, Row>;
  error?: ApiError;
}

/** Follows a list in the server's Table format: reads it in pages, and then watches it. */
export class LiveTable {
  readonly state = new Observable<TableState>({ phase: "loading", columns: [], rows: new Map() });
  private rows = new Map<string, Row>();
  private columns: Column[] = [];
  private phase: TableState["phase"] = "loading";
  private serial = 0;
  private failures = 0;
  /** Where a watch resumes; undefined while a list is needed. */
  private resourceVersion: string | undefined;
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly path: string,
    private readonly watched: boolean,
  ) {}

  /** Ends when the signal aborts, or when there is no more to learn. */
  async run(signal: AbortSignal): Promise<void> {
    while (!signal.aborted && this.phase !== "fixed" && this.phase !== "failed") {
      try {
        this.resourceVersion ??= await this.list(signal);
        if (this.watched) await this.watch(signal);
        else this.enter("fixed");
      } catch (thrown) {
        this.recover(ApiError.of(thrown));
      }
      // Also an end without an error counts, so that watches that end at once can't spin.
      await pause(backoffMillis(++this.failures), signal);
    }
    clearTimeout(this.timer);
  }

  private recover(error: ApiError): void {
    const listed = this.resourceVersion !== undefined;
    if (error.status === 410 && this.watched) {
      this.resourceVersion = undefined;
      this.enter("loading");
    } else if (error.transient) {
      // The gateway says so with 504 if its store has gone back to before this version.
      if (error.status === 504) this.resourceVersion = undefined;
      this.enter("reconnecting", error);
    } else if (listed && error.status === 403) {
      this.enter("fixed", error);
    } else {
      this.rows = new Map();
      this.enter("failed", error);
    }
  }

  /** The first list shows page by page. A later one replaces the rows when it is complete. */
  private async list(signal: AbortSignal): Promise<string> {
    const rows = new Map<string, Row>();
    if (this.rows.size === 0) this.rows = rows;
    let page = await this.page(FIRST_PAGE_ROWS, "", signal);
    const resourceVersion = page.metadata.resourceVersion ?? "";
    this.columns = [{ name: "Namespace", priority: 0 }, ...(page.columnDefinitions ?? [])].map(
      ({ name, priority }) => ({ name, wide: priority > 0, length: 0 }),
    );
    for (;;) {
      // The server makes the next page while this one is taken in.
      const token = page.metadata.continue;
      const next = token ? this.page(PAGE_ROWS, token, signal) : undefined;
      for (const row of page.rows ?? []) this.put(rows, row);
      if (!next) break;
      this.enter("loading");
      page = await next;
    }
    this.rows = rows;
    this.enter("loading");
    return resourceVersion;
  }

  private page(limit: number, token: string, signal: AbortSignal): Promise<Table> {
    const query = { limit: String(limit), continue: token };
    return json<Table>(withQuery(this.path, query), { accept, signal });
  }

  private async watch(signal: AbortSignal): Promise<void> {
    const path = withQuery(this.path, {
      watch: "true",
      allowWatchBookmarks: "true",
      timeoutSeconds: String(WATCH_SECONDS),
      resourceVersion: this.resourceVersion,
    });
    const response = await send(path, { accept, signal, timeoutSeconds: WATCH_SECONDS });
    this.enter("live");
    for await (const line of lines(response)) this.apply(JSON.parse(line) as WatchEvent);
  }

  private apply(event: WatchEvent): void {
    if (event.type === "ERROR") throw new ApiError(event.object.code, event.object.message);
    this.failures = 0;
    this.resourceVersion = event.object.metadata.resourceVersion ?? this.resourceVersion;
    if (event.type === "BOOKMARK") return;
    for (const row of event.object.rows ?? []) {
      if (event.type === "DELETED") this.rows.delete(objectKey(row.object.metadata));
      else this.put(this.rows, row);
    }
    this.timer ??= setTimeout(() => this.enter(this.phase), PUBLISH_MILLIS);
  }

  private put(rows: Map<string, Row>, { cells: values, object: { metadata } }: TableRow): void {
    const cells = [metadata.namespace ?? "", ...values.map(cellText)];
    this.columns.forEach((column, index) => {
      column.length = Math.max(column.length, cells[index]?.length ?? 0);
    });
    const labels = Object.entries(metadata.labels ?? {}).map((label) => label.join("="));
    const key = objectKey(metadata);
    rows.set(key, {
      key,
      serial: this.serial++,
      resourceVersion: metadata.resourceVersion ?? "",
      createdMillis: Date.parse(metadata.creationTimestamp ?? ""),
      cells,
      text: [...cells, ...labels].join(" ").toLowerCase(),
    });
  }

  private enter(phase: TableState["phase"], error?: ApiError): void {
    clearTimeout(this.timer);
    this.timer = undefined;
    this.phase = phase;
    this.state.set({ phase, error, columns: this.columns, rows: this.rows });
  }
}

function cellText(cell: unknown): string {
  if (cell === null) return "";
  return typeof cell === "string" ? cell : JSON.stringify(cell);
}
