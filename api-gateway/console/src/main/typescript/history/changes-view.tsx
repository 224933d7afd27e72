import { Fragment, h } from "preact";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { ChangeFeed, MAX_CHANGES } from "../api/change-feed";
import { changeSelector, type Selection } from "../api/history";
import { changeRow, type ChangeRow, foldHeartbeats } from "../model/changes";
import type { Route } from "../model/route";
import { filtered } from "../model/rows";
import { formatTime } from "../model/time";
import { countOf, formatCount } from "../model/units";
import { Footer } from "../ui/footer";
import { Grid, type GridColumn } from "../ui/grid";
import { useObservable, useTask } from "../ui/hooks";
import { navigate } from "../ui/navigation";
import { Notice, Pending, Status } from "../ui/notices";
import { ChangePanel } from "./change-panel";
import { Author, ChangeTime, ChangeType, ObjectName, summaryCell } from "./change-parts";

const COLUMNS: GridColumn<ChangeRow>[] = [
  {
    title: "Change",
    width: "104px",
    cell: ({ change, folded }) => !folded && <ChangeType type={change.type} />,
  },
  {
    title: "Object",
    width: "minmax(220px, 3fr)",
    cell: ({ change, folded }) =>
      folded ? (
        <span class="muted">▸ {countOf(folded, "heartbeat")}</span>
      ) : (
        <ObjectName object={change.object} />
      ),
  },
  {
    title: "By",
    width: "minmax(130px, 1.5fr)",
    cell: ({ change, folded }) => !folded && <Author change={change} />,
  },
];

/** Gives way to an open panel, which has the differences in full. */
const SUMMARY: GridColumn<ChangeRow> = {
  title: "Differences",
  width: "minmax(140px, 4fr)",
  cell: ({ change, folded }) => !folded && summaryCell(change),
};

/** A filter loads older changes by itself until it has this many matches, in so many steps. */
const WANTED_MATCHES = 20;
const MAX_SEARCH_STEPS = 25;

export function ChangesView({ route, selection }: { route: Route; selection: Selection }) {
  const selector = changeSelector(selection, route.noise !== "");
  const feed = useMemo(() => new ChangeFeed(selector, route.at), [selector, route.at]);
  const stopped = useRef(AbortSignal.abort());
  useTask((signal) => feed.run((stopped.current = signal)), [feed]);
  const { changes, loading, older, error } = useObservable(feed.state);
  const [unfolded, setUnfolded] = useState<ReadonlySet<string>>(new Set());
  const all = useMemo(() => changes.map(changeRow), [changes]);
  const matching = useMemo(() => filtered(all, route.filter), [all, route.filter]);
  const rows = useMemo(() => foldHeartbeats(matching, unfolded), [matching, unfolded]);
  const oldest = changes.at(-1);
  const time: GridColumn<ChangeRow> = {
    title: "Time",
    width: `calc(${oldest?.time ? formatTime(oldest.time).length : 16}ch + 2 * var(--cell-padding))`,
    cell: ({ change }) => <ChangeTime change={change} />,
  };

  const search = useMemo(() => ({ steps: 0 }), [feed]);
  const searching = route.filter !== "" && matching.length < WANTED_MATCHES;
  useEffect(() => {
    if (!searching || !older || loading || error || changes.length >= MAX_CHANGES) return;
    if (search.steps++ < MAX_SEARCH_STEPS) void feed.loadOlder(stopped.current);
  }, [searching, older, loading]);

  function loadOlder() {
    if (oldest && changes.length >= MAX_CHANGES) navigate({ at: oldest.revision });
    else if (!loading) void feed.loadOlder(stopped.current);
  }

  return (
    <>
      <div class="split">
        <Grid
          label="Changes"
          columns={[time, ...COLUMNS, ...(route.open ? [] : [SUMMARY])]}
          rows={rows}
          open={route.open}
          onOpen={({ key, folded }) =>
            folded ? setUnfolded(new Set([...unfolded, key])) : navigate({ open: key })
          }
          query={[selector, route.at, route.filter].join(" ")}
        >
          {loading || error ? (
            <Pending error={error} />
          ) : (
            <Notice title={changes.length > 0 ? "Nothing matches the filter" : "No changes"}>
              {older && "Older changes have not been searched yet."}
            </Notice>
          )}
        </Grid>
        {route.open && <ChangePanel key={route.open} route={route} />}
      </div>
      <Footer>
        <span role="status">
          {error ? (
            <Status tone="bad">{error.message}</Status>
          ) : (
            <Status tone={route.at ? "warn" : "good"}>{route.at ? "In the past" : "Live"}</Status>
          )}
        </span>
        <span id="count">
          {matching.length < all.length && `${formatCount(matching.length)} of `}
          {countOf(all.length, "change")}
        </span>
        {older && (
          <button class="link" aria-disabled={loading} onClick={loadOlder}>
            Load older changes
          </button>
        )}
      </Footer>
    </>
  );
}
