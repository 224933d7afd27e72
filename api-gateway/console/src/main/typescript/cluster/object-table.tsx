import { Fragment, h } from "preact";
import { useMemo } from "preact/hooks";
import { type Discovery, type Kind, pathOf } from "../api/kinds";
import { LiveTable, type TableState } from "../api/live-table";
import type { Route } from "../model/route";
import { type Column, filtered, type Row, RowOrder, sortKey } from "../model/rows";
import { formatAge } from "../model/time";
import { countOf, formatCount } from "../model/units";
import { Footer } from "../ui/footer";
import { Grid, type GridColumn } from "../ui/grid";
import { useNow, useObservable, useTask } from "../ui/hooks";
import { amend, navigate } from "../ui/navigation";
import { Notice, Pending, Status, toneOf } from "../ui/notices";
import { ObjectPanel } from "./object-panel";
import { RefusedList } from "./refused-list";

const MAX_COLUMN_CHARACTERS = 56;

interface Props {
  route: Route;
  discovery: Discovery;
  /** Empty for the present, which is watched. */
  moment: string;
}

/** The objects of the kind with that `id`, and the panel of the one that is open. */
export function ObjectTable(props: Props & { id: string }) {
  const kind = props.discovery.kinds.find(({ id }) => id === props.id);
  if (!kind) return <Notice title="Unknown kind">The gateway does not serve {props.id}.</Notice>;
  return <KindTable {...props} kind={kind} />;
}

function KindTable({ route, discovery, moment, kind }: Props & { kind: Kind }) {
  const path = pathOf(kind, { namespace: route.namespace, moment });
  const table = useMemo(() => new LiveTable(path, kind.watchable && !moment), [path]);
  useTask((signal) => table.run(signal), [table]);
  const state = useObservable(table.state);
  const rows = useRows(table, state, route);
  const now = useNow();
  const columns = state.columns.flatMap((column, index) => {
    const hidden = index === 0 ? !kind.namespaced || route.namespace : column.wide && !route.wide;
    return hidden ? [] : [gridColumn(column, index, route.sort, moment ? undefined : now)];
  });
  const complete = state.phase === "live" || state.phase === "fixed";
  return (
    <>
      <div class="split">
        <Grid
          label={kind.resource}
          columns={columns}
          rows={rows}
          open={route.open}
          onOpen={({ key }) => navigate({ open: key })}
          query={[kind.id, route.namespace, route.filter, route.sort].join(" ")}
        >
          {state.phase === "failed" && state.error?.status === 403 && kind.namespaced ? (
            <RefusedList route={route} kind={kind} kinds={discovery.kinds} refusal={state.error} />
          ) : !complete ? (
            <Pending error={state.error} />
          ) : state.rows.size > 0 ? (
            <Notice title="Nothing matches the filter" />
          ) : (
            <Notice title={`No ${kind.resource}`}>
              {kind.namespaced && route.namespace && `in the namespace ${route.namespace}`}
            </Notice>
          )}
        </Grid>
        {route.open && (
          <ObjectPanel
            key={`${kind.id} ${route.open}`}
            route={route}
            discovery={discovery}
            kind={kind}
            moment={moment}
            version={state.rows.get(route.open)?.resourceVersion}
          />
        )}
      </div>
      <Footer>
        <span role="status">
          <TablePhase state={state} moment={moment} />
        </span>
        <span id="count">
          {rows.length < state.rows.size && `${formatCount(rows.length)} of `}
          {countOf(state.rows.size, "object")}
        </span>
      </Footer>
    </>
  );
}

function useRows(table: LiveTable, state: TableState, { sort, filter }: Route): Row[] {
  const name = sort.replace(/^-/, "");
  const index = state.columns.findIndex((column) => column.name === name);
  const order = useMemo(() => {
    // The youngest object has the lowest age.
    const byAge = name === "Age";
    const textOf = (row: Row) =>
      byAge ? String(row.createdMillis) : (row.cells[index] ?? row.key);
    return new RowOrder((row) => sortKey(textOf(row)), sort.startsWith("-") !== byAge);
  }, [table, sort, index]);
  const sorted = useMemo(() => order.sorted(state.rows), [order, state]);
  return useMemo(() => filtered(sorted, filter), [sorted, filter]);
}

/** With `now`, ages count on. Without, they are the server's. */
function gridColumn(column: Column, index: number, sort: string, now?: number): GridColumn<Row> {
  const { name, length } = column;
  const characters = Math.max(name.length + 2, Math.min(length + 1, MAX_COLUMN_CHARACTERS));
  const least = `${characters}ch + 2 * var(--cell-padding)`;
  return {
    title: name,
    width: `minmax(calc(${least}), calc(${least} + 48px))`,
    sorted: sort === name ? "ascending" : sort === `-${name}` ? "descending" : undefined,
    onSort: () => amend({ sort: sort === name ? `-${name}` : name }),
    cell: ({ cells, createdMillis }) => {
      const text = cells[index] ?? "";
      if (name === "Age" && now && createdMillis) return formatAge(now - createdMillis);
      const tone = toneOf(name, text);
      if (tone) return <Status tone={tone}>{text}</Status>;
      const style = name === "Name" ? "name" : index === 0 || text === "<none>" ? "muted" : "";
      return (
        <span class={style} title={text.length >= characters ? text : undefined}>
          {text}
        </span>
      );
    },
  };
}

function TablePhase({ state, moment }: { state: TableState; moment: string }) {
  switch (state.phase) {
    case "loading":
      return <Status tone="idle">Loading</Status>;
    case "live":
      return <Status tone="good">Live</Status>;
    case "reconnecting":
      return <Status tone="warn">Reconnecting</Status>;
    case "failed":
      return <Status tone="bad">Not loaded</Status>;
    case "fixed":
      if (moment) return <Status tone="warn">In the past</Status>;
      return <Status tone="idle">Not live{state.error && ": you may not watch these"}</Status>;
  }
}
