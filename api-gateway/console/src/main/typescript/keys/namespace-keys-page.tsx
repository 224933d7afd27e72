import { Fragment, h } from "preact";
import { listKeys, type NamespaceKey } from "../api/namespace-keys";
import type { Route } from "../model/route";
import { countOf, formatBytes } from "../model/units";
import { NamespaceSelect } from "../ui/controls";
import { useLoaded } from "../ui/hooks";
import { navigate } from "../ui/navigation";
import { Panel } from "../ui/panel";
import { PresentValue } from "./key-panel";
import { KeyName, KeyTable, PrefixInput } from "./keys-page";

const MAX_CELL_CHARACTERS = 200;

/** The keys of one namespace behind a gateway. */
export function NamespaceKeysPage({ route }: { route: Route }) {
  const { prefix, from } = route;
  const namespace = route.namespace || "default";
  const loaded = useLoaded(
    JSON.stringify([namespace, prefix, from]),
    (signal) => listKeys({ namespace, prefix, from }, signal),
    { everyMillis: 3000 },
  );
  const page = loaded.value;
  const open = page?.items.find(({ key }) => key === route.open);
  return (
    <>
      <div class="toolbar">
        <NamespaceSelect value={namespace} disabled={false} single />
        <PrefixInput prefix={prefix} />
      </div>
      <KeyTable<NamespaceKey>
        route={route}
        label="Keys"
        loaded={loaded}
        columns={[
          {
            title: "Key",
            width: "minmax(180px, 2fr)",
            cell: ({ key }) => <KeyName name={key} prefix={prefix} />,
          },
          {
            title: "Value",
            width: "minmax(120px, 3fr)",
            cell: ({ text, value }) =>
              text?.slice(0, MAX_CELL_CHARACTERS) ?? (
                <span class="muted">{formatBytes(value.size)}</span>
              ),
          },
          { title: "Revision", width: "110px", cell: ({ revision }) => revision },
          { title: "Expires", width: "110px", cell: ({ lease }) => lease && "with lease" },
        ]}
        open={route.open}
        onOpen={({ key }) => navigate({ open: key })}
        total={
          page && countOf(page.items.length, "key") + (page.next || from ? " on this page" : "")
        }
        hint={`Write one with: leme kv put ${prefix}colour red -n ${namespace}`}
        panel={
          open && (
            <Panel key={open.key} kicker={`Key in ${namespace}`} title={open.key}>
              <div class="panel-body">
                <PresentValue found={open} value={open.value} />
              </div>
            </Panel>
          )
        }
      />
    </>
  );
}
