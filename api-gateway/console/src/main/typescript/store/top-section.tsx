import { Fragment, h } from "preact";
import { getTop, type Ranking, type Rate, type Top } from "../api/stores";
import { shortUser } from "../model/changes";
import type { Route } from "../model/route";
import { countOf, formatBytes, formatRate } from "../model/units";
import { Tabs } from "../ui/controls";
import { useLoaded } from "../ui/hooks";
import { Pending } from "../ui/notices";

interface Bar {
  label: string;
  note?: string;
  size: number;
  value: string;
  detail: string;
}

/** The heaviest prefixes and clients. */
export function TopSection({ route, store }: { route: Route; store: string }) {
  const sort = route.tab === "space" ? "bytes" : "count";
  const { value, error } = useLoaded(`${store} ${sort}`, (signal) => getTop(store, sort, signal), {
    everyMillis: 2000,
  });
  return (
    <section aria-labelledby="top-title">
      <div class="section-heading">
        <h2 id="top-title">Top</h2>
        <Tabs
          label="Top"
          route={route}
          field="tab"
          names={["Writes", "Reads", "Watches", "Space"]}
        />
      </div>
      {value?.warnings?.map((warning) => (
        <p class="callout warn">{warning}</p>
      ))}
      {value ? (
        <div class="cards pairs">
          <Charts top={value} tab={route.tab} />
        </div>
      ) : (
        <Pending error={error} />
      )}
    </section>
  );
}

function Charts({ top, tab }: { top: Top; tab: string }) {
  if (tab === "space") return <Space top={top} />;
  if (tab !== "reads" && tab !== "watches") return <Rankings top={top} of={top.writes} />;
  if (!top.gateway) return <Rankings top={top} of={top[tab]} />;
  return (
    <>
      <Rankings top={top} of={top.gateway[tab]} source=" at the gateway" />
      <Rankings top={top} of={top[tab]} source=" at the store" />
    </>
  );
}

function Rankings({ top, of, source = "" }: { top: Top; of?: Ranking; source?: string }) {
  const rates = ({ perSecond, bytesPerSecond }: Rate) => ({
    size: perSecond,
    value: `${formatRate(perSecond)}/s`,
    detail: `${formatBytes(bytesPerSecond)}/s`,
  });
  const prefixes = of?.prefixes?.map((row) => ({ ...rates(row), label: below(top, row.prefix) }));
  const clients = of?.clients?.map((row) => ({
    ...rates(row),
    label: shortUser(row.user ?? row.address ?? "unknown"),
    note: row.client,
  }));
  const empty = "Nothing in the last seconds.";
  return (
    <>
      <Bars title={`Prefixes${source}`} bars={prefixes} empty={empty} />
      <Bars title={`Clients${source}`} bars={clients} empty={empty} />
    </>
  );
}

function Space({ top }: { top: Top }) {
  const { space } = top;
  const bars = (field: "bytes" | "historyBytes") =>
    space?.prefixes
      ?.map((row) => ({
        label: below(top, row.prefix),
        size: row[field],
        value: formatBytes(row[field]),
        detail: countOf(row.keys, "key"),
      }))
      .sort((a, b) => b.size - a.size);
  const caveat = space?.complete === false ? ", so far" : space?.sampled ? ", estimated" : "";
  const empty = space ? "No keys." : "Not measured yet.";
  return (
    <>
      <Bars title={`Present values${caveat}`} bars={bars("bytes")} empty={empty} />
      <Bars title={`Their history${caveat}`} bars={bars("historyBytes")} empty={empty} />
    </>
  );
}

/** All rows share the gateway's prefix. */
function below(top: Top, prefix: string): string {
  return (prefix.startsWith(top.prefix) && prefix.slice(top.prefix.length)) || prefix;
}

function Bars({ title, bars = [], empty }: { title: string; bars?: Bar[]; empty: string }) {
  const largest = Math.max(Number.MIN_VALUE, ...bars.map(({ size }) => size));
  return (
    <figure class="card">
      <figcaption>{title}</figcaption>
      {bars.length === 0 && <p class="muted">{empty}</p>}
      <ol class="bars">
        {bars.map(({ label, note, size, value, detail }) => (
          <li>
            <span class="bar" title={label} style={{ "--share": `${(100 * size) / largest}%` }}>
              {label} <span class="muted">{note}</span>
            </span>
            <span>{value}</span>
            <span class="muted">{detail}</span>
          </li>
        ))}
      </ol>
    </figure>
  );
}
