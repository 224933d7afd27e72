import { type ComponentChildren, h } from "preact";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";

/** As `--row` in console.css. */
const ROW_PIXELS = 32;
/** Rows that are drawn above and below the visible ones. */
const SPARE_ROWS = 6;

export interface GridColumn<T> {
  title: string;
  /** A track size of a CSS grid. */
  width: string;
  cell: (row: T) => ComponentChildren;
  sorted?: "ascending" | "descending";
  onSort?: () => void;
}

interface Props<T> {
  label: string;
  columns: GridColumn<T>[];
  rows: T[];
  /** The key of the row whose panel is open. */
  open: string;
  onOpen: (row: T) => void;
  /** When this changes, the rows are others, and the grid goes back to its top. */
  query: string;
  /** Shown while there are no rows. */
  children: ComponentChildren;
}

export function focusGrid(): void {
  document.querySelector<HTMLElement>("[role=grid]")?.focus();
}

/** A table that draws only its visible rows. It is one tab stop, in which keys move a cursor. */
export function Grid<T extends { key: string }>(props: Props<T>) {
  const { columns, rows, open, onOpen } = props;
  const { scroller, first, count, measure, reveal } = useViewport(rows, props.query);
  const [cursorKey, setCursorKey] = useState("");
  const cursor = useMemo(() => Math.max(0, indexOf(rows, cursorKey)), [rows, cursorKey]);

  // A link or Back can open a row that is out of sight, or that is not loaded yet.
  const opened = useMemo(() => indexOf(rows, open), [rows, open]);
  useLayoutEffect(() => {
    if (opened < 0) return;
    setCursorKey(open);
    reveal(opened, SPARE_ROWS);
  }, [open, opened < 0]);

  function onKeyDown(event: KeyboardEvent) {
    const element = scroller.current;
    if (!element || event.target !== element || event.altKey || event.metaKey) return;
    const page = Math.max(1, Math.floor(element.clientHeight / ROW_PIXELS) - 2);
    const steps: Record<string, number> = {
      ArrowDown: 1,
      ArrowUp: -1,
      PageDown: page,
      PageUp: -page,
      End: rows.length,
      Home: -rows.length,
      Enter: 0,
    };
    const step = steps[event.key];
    const index = Math.max(0, Math.min(rows.length - 1, cursor + (step ?? 0)));
    const row = rows[index];
    if (step === undefined || !row) return;
    event.preventDefault();
    setCursorKey(row.key);
    reveal(index);
    if (event.key === "Enter") onOpen(row);
  }

  const start = Math.max(0, first - SPARE_ROWS);
  const drawn = rows.slice(start, first + count + SPARE_ROWS);
  return (
    <div class="grid-frame">
      <div
        class="grid"
        role="grid"
        tabIndex={0}
        ref={scroller}
        aria-label={props.label}
        aria-rowcount={rows.length + 1}
        aria-activedescendant={drawn[cursor - start] && `row-${cursor}`}
        style={{ "--columns": columns.map(({ width }) => width).join(" ") }}
        onScroll={measure}
        onKeyDown={onKeyDown}
      >
        <Header columns={columns} />
        <div
          role="rowgroup"
          style={{ height: `${rows.length * ROW_PIXELS}px`, paddingTop: `${start * ROW_PIXELS}px` }}
        >
          {drawn.map((row, offset) => (
            <div
              role="row"
              key={row.key}
              id={`row-${start + offset}`}
              class={start + offset === cursor ? "cursor" : undefined}
              aria-rowindex={start + offset + 2}
              aria-selected={row.key === open}
              onClick={() => {
                setCursorKey(row.key);
                onOpen(row);
              }}
            >
              {columns.map(({ cell }) => (
                <div role="gridcell">{cell(row)}</div>
              ))}
            </div>
          ))}
        </div>
      </div>
      {rows.length === 0 && props.children}
    </div>
  );
}

function Header<T>({ columns }: { columns: GridColumn<T>[] }) {
  return (
    <div role="row" class="header" aria-rowindex={1}>
      {columns.map(({ title, sorted, onSort }) => (
        <div role="columnheader" aria-sort={sorted}>
          {onSort ? <button onClick={onSort}>{title}</button> : title}
        </div>
      ))}
    </div>
  );
}

/** The visible rows. Once scrolled, they stay in place when rows above them come and go. */
function useViewport(rows: { key: string }[], query: string) {
  const scroller = useRef<HTMLDivElement>(null);
  const [first, setFirst] = useState(0);
  const [count, setCount] = useState(0);
  const before = useRef({ rows, query });

  function measure() {
    if (!scroller.current) return;
    setFirst(Math.floor(scroller.current.scrollTop / ROW_PIXELS));
    setCount(Math.ceil(scroller.current.clientHeight / ROW_PIXELS));
  }

  /** Scrolls to a row that is out of sight, and by a margin of rows further. */
  function reveal(index: number, margin = 0) {
    const element = scroller.current;
    if (!element) return;
    // The header covers one row.
    const [highest, lowest] = [index * ROW_PIXELS, (index + 2) * ROW_PIXELS - element.clientHeight];
    if (element.scrollTop > highest) element.scrollTop = highest - margin * ROW_PIXELS;
    else if (element.scrollTop < lowest) element.scrollTop = lowest + margin * ROW_PIXELS;
    measure();
  }

  useLayoutEffect(() => {
    const observer = new ResizeObserver(measure);
    if (scroller.current) observer.observe(scroller.current);
    measure();
    return () => observer.disconnect();
  }, []);

  useLayoutEffect(() => {
    const anchor = first > 0 ? before.current.rows[first] : undefined;
    const replaced = before.current.query !== query;
    before.current = { rows, query };
    if (!scroller.current || !anchor) return;
    const index = replaced ? -1 : indexOf(rows, anchor.key);
    if (replaced) scroller.current.scrollTop = 0;
    else if (index >= 0 && index !== first)
      scroller.current.scrollTop += (index - first) * ROW_PIXELS;
    measure();
  }, [rows, query]);

  return { scroller, first, count, measure, reveal };
}

function indexOf(rows: { key: string }[], key: string): number {
  return key ? rows.findIndex((row) => row.key === key) : -1;
}
