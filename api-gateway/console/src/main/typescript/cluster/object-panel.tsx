import { Fragment, h } from "preact";
import { useState } from "preact/hooks";
import { fieldEquals, json, send } from "../api/client";
import { changeSelector, listChanges } from "../api/history";
import { acceptAs, parseObjectKey, pathOf } from "../api/kinds";
import { hashOf } from "../model/route";
import { withoutManagedFields } from "../model/yaml";
import { Author, ChangeTime, ChangeType, Differences } from "../history/change-parts";
import { Tabs } from "../ui/controls";
import { useLoaded } from "../ui/hooks";
import { Notice, Pending } from "../ui/notices";
import { Panel } from "../ui/panel";
import { type ApiObject, type ObjectProps, Overview } from "./overview";

const RECENT_CHANGES = 20;

export function ObjectPanel(props: ObjectProps) {
  const { route, kind, discovery } = props;
  const { namespace, name } = parseObjectKey(route.open);
  const tabs = ["Overview", "YAML", ...(discovery.hasHistory ? ["Changes"] : [])];
  const Tab = route.tab === "yaml" ? Yaml : route.tab === "changes" ? RecentChanges : Summary;
  return (
    <Panel kicker={namespace ? `${kind.name} in ${namespace}` : kind.name} title={name}>
      <Tabs label="Details" route={route} field="tab" names={tabs} />
      <div class="panel-body">
        <Tab {...props} />
      </div>
    </Panel>
  );
}

function objectPath({ kind, route, moment }: ObjectProps): string {
  return pathOf(kind, { ...parseObjectKey(route.open), moment });
}

function Summary(props: ObjectProps) {
  const path = objectPath(props);
  // The data of a Secret is not fetched until it is asked for.
  const accept = props.kind.id === "secrets" ? acceptAs("PartialObjectMetadata") : undefined;
  const { value, error } = useLoaded(path, (signal) => json<ApiObject>(path, { accept, signal }), {
    version: props.version,
  });
  return value ? <Overview {...props} object={value} /> : <Pending error={error} />;
}

function Yaml(props: ObjectProps) {
  const [revealed, setRevealed] = useState(props.kind.id !== "secrets");
  if (revealed) return <YamlText {...props} />;
  return (
    <Notice title="The values of this Secret are hidden">
      <button onClick={() => setRevealed(true)}>Show values</button>
    </Notice>
  );
}

function YamlText(props: ObjectProps) {
  const path = objectPath(props);
  const { value, error } = useLoaded(
    path,
    async (signal) => (await send(path, { accept: "application/yaml", signal })).text(),
    { version: props.version },
  );
  if (value === undefined) return <Pending error={error} />;
  return <pre class="yaml">{withoutManagedFields(value)}</pre>;
}

function RecentChanges({ route, kind, moment, version }: ObjectProps) {
  const object = parseObjectKey(route.open);
  const terms = [
    changeSelector({ kind, ...object }, false),
    moment && fieldEquals("until", moment),
  ];
  const { value, error } = useLoaded(
    terms.join(),
    (signal) => listChanges(terms, RECENT_CHANGES, "", signal),
    { version },
  );
  if (!value) return <Pending error={error} />;
  const scope = { page: "timeline", kind: kind.id, ...object, at: moment } as const;
  return (
    <>
      <p>
        <a href={hashOf(scope)}>All changes in the history</a>
      </p>
      {!value.items?.length && <p class="muted">No recent changes.</p>}
      {value.items?.map((change) => (
        <section key={change.metadata.name}>
          <h3 class="change-heading">
            <a href={hashOf({ ...scope, open: change.metadata.name })}>
              <ChangeTime change={change} />
            </a>
            <ChangeType type={change.type} />
            <Author change={change} />
          </h3>
          <Differences {...change} />
        </section>
      ))}
    </>
  );
}
