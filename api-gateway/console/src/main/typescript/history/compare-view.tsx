import { Fragment, h } from "preact";
import { useMemo } from "preact/hooks";
import { compare, type NetChange, type Selection } from "../api/history";
import { kindId, objectKey } from "../api/kinds";
import { searchText } from "../model/changes";
import type { Route } from "../model/route";
import { filtered } from "../model/rows";
import { countOf, formatCount } from "../model/units";
import { Footer } from "../ui/footer";
import { Grid, type GridColumn } from "../ui/grid";
import { useLoaded } from "../ui/hooks";
import { navigate } from "../ui/navigation";
import { Notice, Pending, Status } from "../ui/notices";
import { Panel } from "../ui/panel";
import { ObjectLinks } from "./change-panel";
import { ChangeType, Differences, kickerOf, ObjectName, summaryCell } from "./change-parts";

type Row = NetChange & { key: string; text: string };

const COLUMNS: GridColumn<Row>[] = [
  { title: "Change", width: "104px", cell: ({ type }) => <ChangeType type={type} /> },
  {
    title: "Object",
    width: "minmax(220px, 1fr)",
    cell: ({ object }) => <ObjectName object={object} />,
  },
  { title: "Differences", width: "minmax(140px, 1fr)", cell: summaryCell },
];

/** The net changes between two moments. */
export function CompareView({ route, selection }: { route: Route; selection: Selection }) {
  const query = JSON.stringify([route.from, route.at, selection]);
  const { value, error } = useLoaded(query, (signal) =>
    compare(route.from || "oldest", route.at || "now", selection, signal),
  );
  const all = useMemo(() => {
    const noise = ({ object }: NetChange) => object.resource === "events" && !selection.kind;
    return (value?.items ?? []).filter((item) => route.noise || !noise(item)).map(rowOf);
  }, [value, route.noise]);
  const rows = useMemo(() => filtered(all, route.filter), [all, route.filter]);
  const open = all.find(({ key }) => key === route.open);
  return (
    <>
      <div class="split">
        <Grid
          label="Net changes"
          columns={COLUMNS}
          rows={rows}
          open={route.open}
          onOpen={({ key }) => navigate({ open: key })}
          query={query + route.filter}
        >
          {value ? (
            <Notice title={all.length > 0 ? "Nothing matches the filter" : "No differences"} />
          ) : (
            <Pending error={error} />
          )}
        </Grid>
        {value && open && (
          <Panel key={open.key} kicker={kickerOf(open.object)} title={open.object.name}>
            <div class="panel-body">
              <div class="actions">
                <ObjectLinks change={open} before={value.from.revision} after={value.to.revision} />
              </div>
              <p>
                <ChangeType type={open.type} /> between the two moments
              </p>
              <Differences {...open} />
            </div>
          </Panel>
        )}
      </div>
      <Footer>
        <span role="status">
          {value?.truncated ? (
            <Status tone="warn">Incomplete: choose a kind, a namespace or a shorter time</Status>
          ) : (
            value && `Revision ${value.from.revision} to ${value.to.revision}`
          )}
        </span>
        <span id="count">
          {rows.length < all.length && `${formatCount(rows.length)} of `}
          {countOf(all.length, "object")}
          {value?.heartbeats ? `, and ${formatCount(value.heartbeats)} with heartbeats only` : ""}
        </span>
      </Footer>
    </>
  );
}

function rowOf(item: NetChange): Row {
  const key = [item.type, kindId(item.object), objectKey(item.object)].join("/");
  return { ...item, key, text: searchText(item) };
}
