import assert from "node:assert/strict";
import { test } from "node:test";
import { expectFailures, openTab, screenshot } from "./browser";
import { browser, filterBy, leme, open, page, panel, problems, row } from "./story-setup";

const RBAC = "/apis/rbac.authorization.k8s.io/v1";
const SHOP = "/api/v1/namespaces/shop";

await leme.call("POST", "/api/v1/namespaces", { metadata: { name: "shop" } });
await leme.call("POST", `${SHOP}/configmaps`, { metadata: { name: "prices" }, data: { a: "אב" } });
await page.goto(leme.link);
await page.getByText("No keys").waitFor();

/** Lets a service account read a resource in `shop`, or the namespaces of the cluster. */
async function grant(namespace: string, name: string, resource: string) {
  const metadata = { name: `${name}-${resource}` };
  const apiGroups = [resource === "keys" ? "kv.leme.io" : ""];
  const rules = [{ apiGroups, resources: [resource], verbs: ["get", "list", "watch"] }];
  await leme.call("POST", `${RBAC}/clusterroles`, { metadata, rules });
  const path = resource === "namespaces" ? "clusterrolebindings" : "namespaces/shop/rolebindings";
  await leme.call("POST", `${RBAC}/${path}`, {
    metadata,
    roleRef: { kind: "ClusterRole", ...metadata },
    subjects: [{ kind: "ServiceAccount", namespace, name }],
  });
}

async function signIn(namespace: string, name: string, resources: string[], search = "") {
  for (const resource of resources) await grant(namespace, name, resource);
  const accounts = `/api/v1/namespaces/${namespace}/serviceaccounts`;
  await leme.call("POST", accounts, { metadata: { name } });
  const issued = await leme.call("POST", `${accounts}/${name}/token`, { spec: {} });
  const tab = await openTab(browser, leme.origin, problems);
  await tab.goto(`${leme.origin}/console/${search}`);
  const { status } = JSON.parse(issued) as { status: { token: string } };
  await tab.getByLabel("Bearer token").fill(status.token);
  await tab.keyboard.press("Enter");
  return tab;
}

for (const [source, signedIn] of Object.entries({
  "service account": () => signIn("shop", "ann", ["configmaps", "pods"]),
  link: () => signIn("default", "bob", ["pods"], "?namespace=shop"),
  "list of namespaces": () => signIn("default", "cem", ["pods", "namespaces"]),
})) {
  test(`a user of one namespace lands there, if the ${source} names it`, async () => {
    const tab = await signedIn();
    await tab.getByText("No podsin the namespace shop").waitFor();
    await tab.context().close();
    expectFailures(problems, /status of 403/);
  });
}

test("a user of the keys of one namespace lands on them", async () => {
  await leme.call("PUT", "/kv/shop/colour", "green");
  const tab = await signIn("shop", "eva", ["keys"]);
  await tab
    .getByRole("row")
    .filter({ hasText: /colour.*green/ })
    .waitFor();
  await tab.getByRole("textbox", { name: "Namespace" }).fill("default");
  await tab.keyboard.press("Enter");
  await tab.getByText("You may not see this").waitFor();
  await tab.context().close();
  expectFailures(problems, /status of 403/);
});

test("another user is asked for it, and is refused only a kind of their own choice", async () => {
  const tab = await signIn("default", "dan", ["configmaps"]);
  await tab.getByText("Choose a namespace").waitFor();
  await screenshot(tab, "choose");
  await tab.getByRole("textbox", { name: "Namespace" }).fill("shop");
  await tab.keyboard.press("Enter");
  await tab.getByText("prices").waitFor();
  await screenshot(tab, "tenant");
  await tab.goto(`${leme.origin}/console/#/cluster?namespace=shop&kind=pods`);
  await tab.getByText(/cannot list resource "pods"/).waitFor();
  await tab.context().close();
  expectFailures(problems, /status of 403/);
});

test("a change is found by its value, and right-to-left values keep their sides", async () => {
  await leme.call("PATCH", `${SHOP}/configmaps/prices`, { data: { a: "גד" } });
  await open("timeline");
  await filterBy("גד");
  await page.getByText(/^1 of \d+ changes/).waitFor();
  const left = async (text: string) => (await row("prices").getByText(text).boundingBox())?.x;
  assert.ok(Number(await left("אב")) < Number(await left("גד")));
});

test("characters that reorder or hide text are escaped in texts and tooltips", async () => {
  const escapedIn = async (selector: string) => {
    await page.locator(selector).getByText("safe\\u202egnp.exe").first().waitFor();
    assert.doesNotMatch(await page.content(), /\p{Cf}/u);
  };
  // A name of this length gets a tooltip.
  const name = "admin\u200b".padEnd(60, "x");
  const roles = `${RBAC}/namespaces/shop/roles`;
  await leme.call("POST", roles, { metadata: { name, annotations: { file: "none" } } });
  const metadata = { annotations: { file: "safe\u202egnp.exe" } };
  await leme.call("PATCH", `${roles}/${encodeURIComponent(name)}`, { metadata });
  await open("cluster?kind=roles.rbac.authorization.k8s.io&namespace=shop");
  await page.getByTitle("admin\\u200b").click();
  await escapedIn(".entries");
  await open("timeline?filter=gnp.exe");
  await escapedIn("[role=grid]");
  await row("Modified").click();
  await escapedIn("ins");
  await screenshot(page, "escapes");
  await panel.getByRole("button", { name: "Undo…" }).click();
  await escapedIn("dialog");
});
