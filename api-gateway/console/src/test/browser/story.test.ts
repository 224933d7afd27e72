import assert from "node:assert/strict";
import { test } from "node:test";
import { activate, expectFailures, openTab, screenshot, screenshots, tabTo } from "./browser";
import {
  browser,
  deployment,
  filterBy,
  leme,
  open,
  page,
  panel,
  problems,
  row,
} from "./story-setup";

const DEPLOYMENTS = "/apis/apps/v1/namespaces/shop/deployments";
const ROLES = "/apis/rbac.authorization.k8s.io/v1/namespaces/shop/roles";
const MARKUP = `<img src=x onerror="alert(1)"><b>a,b=c?#&amp;`;

test("the link signs in and leaves the address, and the session outlasts a reload", async () => {
  await page.goto(leme.link);
  await page.getByText("No keys").waitFor();
  assert.ok(!page.url().includes("token"));
  await page.reload();
  await page.getByText("No keys").waitFor();
});

test("an app that is deployed appears in the live table", async () => {
  await open("cluster");
  await leme.call("POST", "/api/v1/namespaces", { metadata: { name: "shop" } });
  await leme.call("POST", DEPLOYMENTS, deployment("web", 3));
  await leme.call("POST", DEPLOYMENTS, deployment("cart", 4));
  await leme.call("POST", DEPLOYMENTS, deployment("search", 2));
  await row("Running").nth(8).waitFor();
});

test("kinds are searched, and a Deployment shows its pods", async () => {
  const options = page.getByRole("listbox").getByRole("option");
  await page.getByRole("combobox", { name: "Kind" }).click();
  await page.keyboard.type("role bind");
  assert.equal(await options.count(), 2);
  await screenshot(page, "kinds");
  await options.getByText("ClusterRoleBinding").click();
  await row("cluster-admin").waitFor();
  await page.keyboard.type("deploy\n");
  await row(/web\s*3\/3/).click();
  const pods = panel.getByRole("list", { name: "Pods" });
  await pods.getByText("Running").nth(2).waitFor();
  assert.equal(await pods.getByRole("link").count(), 3);
  await screenshot(page, "deployment");
  await pods.getByRole("link", { name: /^web-/ }).first().click();
  await panel.getByText("Pod in shop").waitFor();
  await open("cluster");
});

test("a second change breaks it, and a pod shows its owners and events", async () => {
  const containers = [{ name: "web", image: "shop/Web:1.5" }];
  await leme.call("PATCH", `${DEPLOYMENTS}/web`, { spec: { template: { spec: { containers } } } });
  await row("InvalidImageName").nth(2).waitFor();
  await page.getByText("9 objects").waitFor();
  await tabTo(page.getByRole("grid"));
  await page.keyboard.press("End");
  await page.keyboard.press("Enter");
  await panel.getByText("InspectFailed").waitFor();
  await panel.getByRole("link", { name: "web", exact: true }).waitFor();
  await screenshot(page, "cluster");
  await activate(panel.getByRole("link", { name: "web", exact: true }));
  await row(/web\s*0\/3/).waitFor();
  await page.goBack();
  await panel.getByText("InspectFailed").waitFor();
  await page.keyboard.press("Escape");
  await panel.waitFor({ state: "detached" });
});

test("the change is found in the history by keyboard", async () => {
  await page.keyboard.press("3");
  await page.getByRole("grid", { name: "Changes" }).waitFor();
  await filterBy("image leme-admin");
  await row("shop/web:1.4 → shop/Web:1.5").waitFor();
  await page.getByText(/^1 of \d+ changes/).waitFor();
  await page.keyboard.press("Enter");
  await page.keyboard.press("Enter");
  await panel.getByText("deploy-script/1.0").waitFor();
  assert.equal(await panel.getByRole("deletion").textContent(), "shop/web:1.4");
});

test("the app is seen as it was before, and compared with now", async () => {
  const change = page.url();
  await activate(panel.getByRole("link", { name: "Before" }));
  await row(/web\s*3\/3/).waitFor();
  await panel.getByRole("list", { name: "Pods" }).getByText("Running").nth(2).waitFor();
  await page.getByText(/^History begins at /).waitFor();
  await tabTo(page.getByRole("slider"));
  await page.keyboard.press("End");
  await row(/web\s*0\/3/).waitFor();
  await page.goto(change);
  await activate(panel.getByRole("link", { name: "Compare with now" }));
  await row("shop/web:1.4 → shop/Web:1.5").and(row("Modified")).waitFor();
  await activate(page.getByRole("grid", { name: "Net changes" }));
  await panel.getByRole("insertion").getByText("shop/Web:1.5").waitFor();
  await page.goto(change.replace(/filter=[^&]*/, "namespace=shop"));
});

test("an undo shows a preview, and makes the app available again", async () => {
  const dialog = page.getByRole("dialog");
  await row("ReplicaSet").first().waitFor();
  // The address opens a row that is far down, so the table scrolls there.
  await page.getByRole("row", { selected: true }).waitFor();
  await panel.getByText("deploy-script/1.0").waitFor();
  await screenshot(page, "timeline");
  await activate(panel.getByRole("button", { name: "Undo…" }));
  await dialog.getByRole("insertion").getByText("shop/web:1.4").waitFor();
  await screenshot(page, "undo");
  assert.match(await leme.call("GET", `${DEPLOYMENTS}/web`), /shop\/Web:1.5/);
  await activate(dialog.getByRole("button", { name: "Undo the change" }));
  await panel.getByText("The change has been undone.").waitFor();
  await open("cluster?kind=deployments.apps");
  await row(/web\s*3\/3/).waitFor();
  assert.doesNotMatch(await leme.call("GET", `${DEPLOYMENTS}/web`), /"image":"shop\/Web/);
});

test("markup in a name and an annotation is text everywhere", async () => {
  const shownAsText = async (text: string) => {
    await panel.getByText(text).first().waitFor();
    await panel.getByRole("heading", { name: MARKUP }).waitFor();
    await row(MARKUP).first().waitFor();
    assert.equal(await page.locator("main img, main b").count(), 0);
  };
  // Labels allow no markup, but the names of its elements and attributes.
  const metadata = { name: MARKUP, labels: { "img.src/onerror": "script" } };
  await leme.call("POST", ROLES, { metadata });
  const annotations = { note: `note ${MARKUP}` };
  await leme.call("PATCH", `${ROLES}/${encodeURIComponent(MARKUP)}`, { metadata: { annotations } });
  await open("cluster?kind=roles.rbac.authorization.k8s.io&namespace=shop");
  await row(MARKUP).click();
  await shownAsText("img.src/onerror=script");
  await shownAsText(annotations.note);
  await panel.getByRole("link", { name: "YAML" }).click();
  await shownAsText("kind: Role");
  await panel.getByRole("link", { name: "Changes" }).click();
  await panel.getByRole("insertion").waitFor();
  await shownAsText("<b>a,b=c");
  await panel.getByRole("link", { name: "All changes" }).click();
  await row("Added").click();
  await shownAsText("deploy-script");
  await panel.getByRole("button", { name: "Undo…" }).click();
  await page.getByRole("dialog").getByText(MARKUP).nth(1).waitFor();
  await shownAsText("This deletes");
  await page.getByRole("button", { name: "Delete the object" }).click();
  await row("Deleted").waitFor();
});

test("an undo is tried first, and a risk has to be accepted", async () => {
  const dialog = page.getByRole("dialog");
  const maps = "/api/v1/namespaces/shop/configmaps";
  await leme.call("POST", maps, { metadata: { name: "frozen" } });
  await leme.call("PUT", `${maps}/frozen`, { metadata: { name: "frozen" }, immutable: true });
  await open("timeline?kind=configmaps");
  await row("frozen").and(row("Modified")).click();
  await panel.getByRole("button", { name: "Undo…" }).click();
  await dialog.getByText(/refuses the undo.*immutable/).waitFor();
  assert.deepEqual(await dialog.getByRole("button").allTextContents(), ["Cancel"]);
  await dialog.getByRole("button").click();
  expectFailures(problems, /422/);

  const secrets = "/api/v1/namespaces/shop/secrets";
  const type = "bootstrap.kubernetes.io/token";
  await leme.call("POST", secrets, { metadata: { name: "joining" }, type, data: { a: "YQ==" } });
  await leme.call("DELETE", `${secrets}/joining`);
  await open("timeline?kind=secrets");
  await row("joining").and(row("Deleted")).click();
  await panel.getByRole("button", { name: "Undo…" }).click();
  await dialog.getByRole("button", { name: "Create the object", disabled: true }).waitFor();
  await dialog.getByRole("checkbox").check();
  await dialog.getByRole("button", { name: "Create the object" }).click();
  await panel.getByText("The change has been undone.").waitFor();
});

test("an undo does not round large integers", async () => {
  const pods = "/api/v1/namespaces/shop/podtemplates";
  const field = '"terminationGracePeriodSeconds":9007199254740993';
  const spec = `{${field},"containers":[{"name":"a","image":"a"}]}`;
  await leme.call("POST", pods, `{"metadata":{"name":"large"},"template":{"spec":${spec}}}`);
  await leme.call("DELETE", `${pods}/large`);
  await open("timeline?kind=podtemplates");
  await row("large").and(row("Deleted")).click();
  await panel.getByRole("button", { name: "Undo…" }).click();
  await page.getByRole("button", { name: "Create the object" }).click();
  await panel.getByText("The change has been undone.").waitFor();
  assert.ok((await leme.call("GET", `${pods}/large`)).includes(field));
});

test("the values of a Secret are hidden until they are asked for", async () => {
  const data = { password: btoa("hunter2") };
  const annotations = { copy: JSON.stringify(data) };
  const metadata = { name: "db", annotations };
  await leme.call("POST", "/api/v1/namespaces/shop/secrets", { metadata, data });
  await open("cluster?kind=secrets&open=shop/db");
  await panel.getByText("(hidden)").waitFor();
  assert.ok(!(await page.content()).includes(data.password));
  await panel.getByRole("link", { name: "YAML" }).click();
  await panel.getByRole("button", { name: "Show values" }).waitFor();
  assert.ok(!(await page.content()).includes(data.password));
  await panel.getByRole("button", { name: "Show values" }).click();
  await panel.getByText(`password: ${data.password}`).waitFor();
});

test("the store shows its leader, its rates and who writes, also in the dark theme", async () => {
  await page.getByRole("button", { name: "Dark theme" }).click();
  await page.keyboard.press("1");
  await page.getByRole("table", { name: "Members" }).getByText("Leader").waitFor();
  const rate = page.getByRole("figure", { name: "Revisions a second" }).getByText(/writers [1-9]/);
  const writer = page.getByRole("figure", { name: "Clients" }).getByText("deploy-script");
  // A picture needs plots that are full.
  const end = Date.now() + (screenshots ? 32_000 : 0);
  for (
    let round = 0;
    Date.now() < end || !(await rate.isVisible()) || !(await writer.isVisible());
    round++
  ) {
    assert.ok(round < 300, "the page does not show the writes");
    const answered = page.waitForResponse(/\/stores$/);
    await leme.call("PATCH", `${DEPLOYMENTS}/cart`, {
      spec: { replicas: 2 + ((round * round) % 7) },
    });
    await answered;
  }
  assert.equal(await page.evaluate(() => document.documentElement.style.colorScheme), "dark");
  await screenshot(page, "store");
  await page.getByRole("link", { name: "Watches" }).click();
  await page.getByRole("figure", { name: "Clients at the gateway" }).waitFor();
  await page.getByRole("link", { name: "Space" }).click();
  await page.getByRole("figure", { name: "Present values" }).getByText("pods/shop/").waitFor();
});

test("a second tab has the session, and plots before its second reading", async () => {
  const second = await page.context().newPage();
  let readings = 0;
  await second.route(/\/stores$/, (route) => (readings++ === 0 ? route.continue() : undefined));
  await second.goto(`${leme.origin}/console/#/store`);
  await second.getByText(/all writers \d/).waitFor();
  await second.getByText(/writes \d/).waitFor();
  await screenshot(second, "second-tab");
  assert.ok(!JSON.stringify(await page.context().storageState()).includes("leme-console."));
  await second.close();
});

test("heartbeats are folded, and a moment can be typed", async () => {
  await open("timeline?kind=leases.coordination.k8s.io&namespace=kube-node-lease");
  await page.getByLabel("Heartbeats and events").check();
  await row(/\d+ heartbeats/)
    .first()
    .waitFor();
  await row(/\d+ heartbeats/)
    .first()
    .click();
  await row("renewTime").nth(1).waitFor();
  await page.getByRole("textbox", { name: "Moment" }).fill("oldest");
  await page.keyboard.press("Enter");
  await page.getByText("No changes").waitFor();
});

test("the link works only once, and a user without rights sees nothing", async () => {
  const accounts = "/api/v1/namespaces/shop/serviceaccounts";
  await leme.call("POST", accounts, { metadata: { name: "guest" } });
  const issued = await leme.call("POST", `${accounts}/guest/token`, { spec: {} });
  const other = await openTab(browser, leme.origin, problems);
  await other.goto(leme.link);
  await other.getByRole("alert").getByText("This link has been used").waitFor();
  const { status } = JSON.parse(issued) as { status: { token: string } };
  await other.getByLabel("Bearer token").fill(status.token);
  await other.keyboard.press("Enter");
  await other.getByText("Choose a namespace").waitFor();
  await other.keyboard.press("3");
  await other.getByText(/cannot get resource "moments"/).waitFor();
  await other.keyboard.press("1");
  await other.getByText(/cannot list resource "stores"/).waitFor();
  // A second tab does not store a pasted token, and signs both tabs out.
  const second = await other.context().newPage();
  await second.goto(other.url());
  await second.getByText(/cannot list resource "stores"/).waitFor();
  assert.equal(await second.evaluate(() => sessionStorage.length), 0);
  await second.getByRole("button", { name: "Sign out" }).click();
  await other.getByLabel("Bearer token").waitFor();
  assert.equal(await other.evaluate(() => sessionStorage.length), 0);
  await other.context().close();
  expectFailures(problems, /status of 40[13]/);
});

test("the page says when the gateway is gone, whose log has no error", async () => {
  await open("cluster?kind=nodes");
  await row("node-3").waitFor();
  assert.doesNotMatch(leme.log(), / ERROR /);
  await leme.stop();
  await page.getByRole("alert").getByText("The gateway does not answer").waitFor();
  await row("node-3").waitFor();
  await page.close();
  expectFailures(problems, /Failed to load resource/);
});
