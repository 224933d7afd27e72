import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";

export const PODS = 50_000;
export const CHANGES_PER_SECOND = 100;

const FILES: Record<string, [string, string]> = {
  "": ["src/main/resources/io/leme/console/index.html", "text/html"],
  "console.js": ["src/main/resources/io/leme/console/console.js", "text/javascript"],
  "console.css": ["src/main/resources/io/leme/console/console.css", "text/css"],
  "icon.svg": ["src/main/resources/io/leme/console/icon.svg", "image/svg+xml"],
  "lib/preact.module.js": ["node_modules/preact/dist/preact.module.js", "text/javascript"],
  "lib/hooks.module.js": ["node_modules/preact/hooks/dist/hooks.module.js", "text/javascript"],
  "lib/uPlot.esm.js": ["node_modules/uplot/dist/uPlot.esm.js", "text/javascript"],
  "lib/uPlot.min.css": ["node_modules/uplot/dist/uPlot.min.css", "text/css"],
};

const COLUMNS = ["Name", "Ready", "Status", "Restarts", "Age", "IP", "Node"].map((name, index) => ({
  name,
  priority: index > 4 ? 1 : 0,
}));

/** Managed fields are most of a real row. */
const MANAGED_FIELDS = ["kube-controller-manager", "kubelet"].map((manager) => ({
  manager,
  fieldsV1: Object.fromEntries(Array.from({ length: 40 }, (_, i) => [`f:someField${i}`, {}])),
}));

function row(index: number, restarts = 0): string {
  const app = `app-${Math.floor(index / 50)}`;
  const name = `${app}-7d9c5b6f48-${(index * 7919).toString(36)}`;
  const ip = `10.0.${index >> 8}.${index & 255}`;
  const metadata = {
    name,
    namespace: `team-${Math.floor(index / 500)}`,
    resourceVersion: String(restarts + 1),
    creationTimestamp: new Date(Date.now() - index * 1000).toISOString(),
    labels: { app, "pod-template-hash": "7d9c5b6f48" },
    managedFields: MANAGED_FIELDS,
  };
  const cells = [name, "1/1", "Running", String(restarts), "1h", ip, `node-${index % 5000}`];
  return JSON.stringify({ cells, object: { metadata } });
}

function table(rows: string[], token?: number): string {
  const metadata = { resourceVersion: "1", continue: token?.toString() };
  return `${JSON.stringify({ metadata, columnDefinitions: COLUMNS }).slice(0, -1)},"rows":[${rows.join()}]}`;
}

function watch(response: ServerResponse): void {
  let changes = 0;
  const timer = setInterval(() => {
    changes++;
    response.write(
      `{"type":"MODIFIED","object":${table([row((changes * 997) % PODS, changes)])}}\n`,
    );
  }, 1000 / CHANGES_PER_SECOND);
  response.on("close", () => clearInterval(timer));
}

/** Serves the console and a table of pods whose rows are made beforehand. Returns its origin. */
export async function startMockGateway(): Promise<string> {
  const rows = Array.from({ length: PODS }, (_, index) => row(index));
  const pods = { resource: "pods", scope: "Namespaced", verbs: ["list", "watch"] };
  const documents: Record<string, unknown> = {
    "/console/sessions": { token: "token", user: "admin" },
    "/api": { items: [{ metadata: {}, versions: [{ version: "v1", resources: [pods] }] }] },
  };
  const server = createServer((request, response) => {
    const { pathname, searchParams } = new URL(request.url ?? "", "http://localhost");
    const file = FILES[pathname.replace("/console/", "")];
    if (file) {
      response.setHeader("Content-Type", file[1]).end(readFileSync(file[0]));
    } else if (pathname !== "/api/v1/pods") {
      response.end(JSON.stringify(documents[pathname] ?? { metadata: {}, items: [] }));
    } else if (searchParams.has("watch")) {
      watch(response);
    } else {
      const start = Number(searchParams.get("continue"));
      const end = start + Number(searchParams.get("limit"));
      response.end(table(rows.slice(start, end), end < PODS ? end : undefined));
    }
  });
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  return `http://localhost:${(server.address() as AddressInfo).port}`;
}
