import { h } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import { isFollower, listStores, type Reading, type Store } from "../api/stores";
import { samplesOf, WINDOW_SECONDS } from "../model/samples";
import { formatRate, formatSeconds } from "../model/units";
import { useLoaded } from "../ui/hooks";
import { type Line, Plot } from "./plot";

const REVISIONS: Line[] = [{ label: "all writers", field: "revisions", colour: "--accent" }];
const CALLS: Line[] = [
  { label: "writes", field: "writes", colour: "--accent" },
  { label: "reads", field: "reads", colour: "--second" },
  { label: "failed", field: "failures", colour: "--bad" },
];
const LATENCIES: Line[] = [
  { label: "write median", field: "writeMedian", colour: "--accent" },
  { label: "write p99", field: "writeP99", colour: "--accent", dashed: true },
  { label: "read median", field: "readMedian", colour: "--second" },
  { label: "read p99", field: "readP99", colour: "--second", dashed: true },
];
const SYNCS: Line[] = [
  { label: "median", field: "syncMedian", colour: "--accent" },
  { label: "p99", field: "syncP99", colour: "--accent", dashed: true },
];
const LAG: Line[] = [{ label: "lag", field: "lag", colour: "--second" }];

/** Begins with the readings that the server has kept, and adds each new `store`. */
export function Plots({ store }: { store: Store }) {
  const { name } = store.metadata;
  const { value: first } = useLoaded(name, (signal) => listStores(signal, true));
  const [own, setOwn] = useState<Reading[]>([]);
  useLayoutEffect(() => setOwn([...own, store].slice(-WINDOW_SECONDS)), [store]);
  const recent = first?.find(({ metadata }) => metadata.name === name)?.recent ?? [];
  const having = (field: keyof Reading) =>
    samplesOf([...recent, ...own].filter((each) => each[field]));
  const calls = having("calls");
  return (
    <div class="cards plots">
      <Plot
        title="Revisions a second"
        lines={REVISIONS}
        samples={having("revision")}
        format={formatRate}
      />
      {isFollower(store) && (
        <Plot
          title="Lag behind the source"
          lines={LAG}
          samples={having("follow")}
          format={formatSeconds}
        />
      )}
      {store.calls && (
        <Plot
          title="This gateway's calls a second"
          lines={CALLS}
          samples={calls}
          format={formatRate}
        />
      )}
      {store.calls ? (
        <Plot
          title="Latency of those calls"
          lines={LATENCIES}
          samples={calls}
          format={formatSeconds}
          empty="No calls in this time"
        />
      ) : (
        <Plot
          title="Disk syncs of the slowest member"
          lines={SYNCS}
          samples={having("members")}
          format={formatSeconds}
          empty={
            store.members?.some(({ status }) => status?.syncs)
              ? "No syncs in this time"
              : "No member's /metrics can be read"
          }
        />
      )}
    </div>
  );
}
