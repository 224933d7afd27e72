import { type ComponentChildren, h } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { listStores, type Member, type Store } from "../api/stores";
import type { Route } from "../model/route";
import { type Sample, sampleBetween } from "../model/samples";
import { formatBytes, formatCount, formatRate, formatSeconds } from "../model/units";
import { useLoaded } from "../ui/hooks";
import { navigate } from "../ui/navigation";
import { Pending, Status } from "../ui/notices";
import { type Line, Plot } from "./plot";
import { TopSection } from "./top-section";

/** Five minutes, at one a second. */
const MAX_SAMPLES = 300;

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

export function StorePage({ route }: { route: Route }) {
  const { value: stores, error } = useLoaded("stores", listStores, { everyMillis: 1000 });
  const store = stores?.find(({ metadata }) => metadata.name === route.store) ?? stores?.[0];
  if (!stores || !store) return <Pending error={error} />;
  const { name } = store.metadata;
  return (
    <div class="dashboard">
      {stores.length > 1 && (
        <label>
          Store
          <select value={name} onChange={(event) => navigate({ store: event.currentTarget.value })}>
            {stores.map(({ metadata }) => (
              <option>{metadata.name}</option>
            ))}
          </select>
        </label>
      )}
      {[...(error?.status ? [error.message] : []), ...(store.errors ?? [])].map((text) => (
        <p class="callout bad">{text}</p>
      ))}
      <div class="overview">
        <Figures store={store} />
        <Members store={store} />
      </div>
      <Plots key={name} store={store} />
      <TopSection route={route} store={name} />
    </div>
  );
}

function Figures({ store: { members = [], leader, revision, sizeBytes } }: { store: Store }) {
  const leading = members.find(({ id }) => id === leader);
  const figures: [string, ComponentChildren][] = [
    ["Leader", leader ? (leading?.name ?? leader) : <Status tone="bad">None</Status>],
    ["Revision", revision ? formatCount(Number(revision)) : "–"],
    ["Size", sizeBytes === undefined ? "–" : formatBytes(sizeBytes)],
  ];
  return (
    <dl class="card figures">
      {figures.map(([name, value]) => (
        <div>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}

function Members({ store }: { store: Store }) {
  return (
    <div class="card members">
      <table aria-label="Members">
        <thead>
          <tr>
            {["Member", "State", "Revision", "Term", "Size", "Version"].map((title) => (
              <th scope="col">{title}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {store.members?.map((member) => (
            <tr key={member.id}>
              <th scope="row" class="name" title={member.clientURLs?.join(", ")}>
                {member.name || member.id}
              </th>
              <td>
                <MemberState member={member} leads={member.id === store.leader} />
              </td>
              <td>{member.status && formatCount(Number(member.status.revision))}</td>
              <td>{member.status?.term}</td>
              <td>{member.status && formatBytes(member.status.sizeBytes)}</td>
              <td>{member.status?.version}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

function MemberState({ member: { status, learner }, leads }: { member: Member; leads: boolean }) {
  const role = leads ? "Leader" : learner ? "Learner" : "Follower";
  if (!status) return <Status tone="warn">{role}, not reached</Status>;
  const errors = status.errors ?? [];
  return <Status tone={errors.length > 0 ? "bad" : "good"}>{[role, ...errors].join(", ")}</Status>;
}

function Plots({ store }: { store: Store }) {
  const [samples, setSamples] = useState<Sample[]>([]);
  const last = useRef(store);
  useLayoutEffect(() => {
    if (Date.parse(store.time) > Date.parse(last.current.time)) {
      setSamples([...samples, sampleBetween(last.current, store)].slice(-MAX_SAMPLES));
    }
    last.current = store;
  }, [store]);
  return (
    <div class="cards">
      <Plot title="Revisions a second" lines={REVISIONS} samples={samples} format={formatRate} />
      <Plot
        title="This gateway's calls a second"
        lines={CALLS}
        samples={samples}
        format={formatRate}
      />
      <Plot
        title="Latency of those calls"
        lines={LATENCIES}
        samples={samples}
        format={formatSeconds}
      />
    </div>
  );
}
