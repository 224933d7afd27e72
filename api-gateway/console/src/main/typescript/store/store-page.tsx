import { type ComponentChildren, h } from "preact";
import { type Follow, isFollower, listStores, type Member, type Store } from "../api/stores";
import type { Route } from "../model/route";
import { quantile } from "../model/samples";
import { formatBytes, formatCount, formatSeconds } from "../model/units";
import { useLoaded } from "../ui/hooks";
import { navigate } from "../ui/navigation";
import { Pending, Status } from "../ui/notices";
import { Plots } from "./plots";
import { TopSection } from "./top-section";

const PHASES: Record<string, string> = {
  IMPORTING: "Importing a snapshot of",
  FOLLOWING: "Following",
  PROMOTING: "Taking over from",
};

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
      {isFollower(store) && <Source follow={store.follow} />}
      <div class="overview">
        <Figures store={store} />
        <Members store={store} />
      </div>
      <Plots key={name} store={store} />
      {store.follow?.phase !== "IMPORTING" && <TopSection route={route} store={name} />}
    </div>
  );
}

function Figures({ store }: { store: Store }) {
  const { members = [], leader, revision, sizeBytes, quotaBytes = 0 } = store;
  // One member that reaches the quota stops the writes of all.
  const used = Math.max(0, ...members.map(({ status }) => status?.sizeBytes ?? 0)) / quotaBytes;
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
      <div class="quota">
        <dt>Quota</dt>
        {quotaBytes > 0 ? (
          <dd>
            <meter aria-label="Quota" value={used} low={0.8} high={0.95} optimum={0} />
            {Math.round(100 * used)}% of {formatBytes(quotaBytes)}
          </dd>
        ) : (
          <dd>No limit reported</dd>
        )}
      </div>
    </dl>
  );
}

function Members({ store }: { store: Store }) {
  const { members = [] } = store;
  const applied = Math.max(...members.map(({ status }) => status?.appliedIndex ?? 0));
  const hasSyncs = members.some(({ status }) => status?.syncs);
  return (
    <div class="card members">
      <table aria-label="Members">
        <thead>
          <tr>
            {["Member", "State", "Revision", "Entries behind", "Term", "Size", "Version"].map(
              (title) => (
                <th scope="col">{title}</th>
              ),
            )}
            {hasSyncs && (
              <th scope="col" title="Since the member's start">
                Sync p99
              </th>
            )}
          </tr>
        </thead>
        <tbody>
          {members.map((member) => (
            <tr key={member.id}>
              <th scope="row" class="name" title={member.clientURLs?.join(", ")}>
                {member.name || member.id}
              </th>
              <td>
                <MemberState member={member} store={store} />
              </td>
              <td>{member.status && formatCount(Number(member.status.revision))}</td>
              <td>{member.status && formatCount(applied - member.status.appliedIndex)}</td>
              <td>{member.status?.term}</td>
              <td>{member.status && formatBytes(member.status.sizeBytes)}</td>
              <td>{member.status?.version}</td>
              {hasSyncs && <td>{syncP99(member)}</td>}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

function MemberState({ member: { id, status, learner }, store }: { member: Member; store: Store }) {
  const role = id === store.leader ? "Leader" : learner ? "Learner" : "Follower";
  if (!status && !store.errors?.length)
    return <Status tone="idle">{role}, not among the endpoints</Status>;
  if (!status) return <Status tone="warn">{role}, not reached</Status>;
  const errors = status.errors ?? [];
  return <Status tone={errors.length > 0 ? "bad" : "good"}>{[role, ...errors].join(", ")}</Status>;
}

function Source({ follow }: { follow: Follow }) {
  const { phase, problem, sourceEndpoints, sourceRevision, lagSeconds } = follow;
  return (
    <section class="card source" aria-label="Source">
      <strong>
        <Status tone={problem ? "bad" : phase === "FOLLOWING" ? "good" : "warn"}>
          {PHASES[phase] ?? phase} {sourceEndpoints.join(", ")}
        </Status>
      </strong>
      <span>Lag {formatSeconds(lagSeconds)}</span>
      {sourceRevision !== "0" && (
        <span class="muted">Last seen at revision {formatCount(Number(sourceRevision))}</span>
      )}
      {problem && <p class="callout bad">{problem}</p>}
    </section>
  );
}

function syncP99({ status }: Member): string {
  const seconds = status?.syncs ? quantile(0.99, status.syncs, status.syncs.bucketSeconds) : null;
  return seconds === null ? "–" : formatSeconds(seconds);
}
