import assert from "node:assert/strict";
import { EventEmitter, once } from "node:events";
import { type AddressInfo, connect, createServer } from "node:net";
import { pipeline } from "node:stream";
import { after, afterEach, test } from "node:test";
import type { Store } from "../../main/typescript/api/stores";
import { expectFailures, openTab, screenshot, startBrowser } from "./browser";
import { startCommand, startStore } from "./leme";

const MARKUP = `<img src=x onerror="alert(1)">;+%`;

const [source, browser] = await Promise.all([
  startStore("source", "--quota-backend-bytes 1073741824 --bcrypt-cost 4"),
  startBrowser(),
]);

let token = "";
async function call(path: string, request: object) {
  const headers = new Headers(token ? { Authorization: token } : {});
  const response = await fetch(`${source.url}/v3/${path}`, {
    method: "POST",
    headers,
    body: JSON.stringify(request),
  });
  const answer = (await response.json()) as { token: string; header: { revision: string } };
  assert.ok(response.ok, JSON.stringify(answer));
  return answer;
}
const pair = (key: string, value: string) => ({ key: btoa(key), value: btoa(value) });
const put = (key: string, value: string) => call("kv/put", pair(key, value));
const settings = (replicas: number) =>
  `{"id":9007199254740993,"image":"shop/web:1.4","replicas":${replicas}}`;

for (const name of ["root", "ann"]) {
  await call("auth/user/add", { name, password: "secret" });
  await call("auth/role/add", { name });
  await call("auth/user/grant", { user: name, role: name });
}
await call("auth/role/grant", {
  name: "ann",
  perm: { key: btoa("/shop/"), range_end: btoa("/shop0") },
});
await call("auth/enable", {});
({ token } = await call("auth/authenticate", { name: "root", password: "secret" }));
await put("/bank/pin", "1234");
await put("/shop/settings", settings(3));
for (let first = 1000; first < 1300; first += 100) {
  const success = Array.from({ length: 100 }, (_, index) => ({
    request_put: pair(`/shop/orders/${first + index}`, "paid"),
  }));
  await call("kv/txn", { success });
}

// The follower reaches its source through this relay, which at first holds the snapshot back.
const gate = new EventEmitter();
const opened = once(gate, "open");
const relay = createServer((socket) => {
  const upstream = connect(Number(new URL(source.url).port), "127.0.0.1");
  async function* held(chunks: AsyncIterable<unknown>) {
    for await (const chunk of chunks) {
      if (upstream.bytesRead > 8192) await opened;
      yield chunk;
    }
  }
  pipeline(socket, upstream, held, socket, () => undefined);
});
await once(relay.listen(0, "127.0.0.1").unref(), "listening");
const relayUrl = `http://127.0.0.1:${(relay.address() as AddressInfo).port}`;
const follower = await startStore("standby", `--follow ${relayUrl} --follow-user root:secret`);

const problems: string[] = [];
async function startConsole(url: string, user: string) {
  const command = await startCommand(
    `console --endpoints ${url} --user ${user}:secret`,
    /http:\S+#token=\S+(?=\n)/,
  );
  const { origin } = new URL(command.match);
  const page = await openTab(browser, origin, problems);
  await page.goto(command.match);
  return {
    ...command,
    page,
    panel: page.getByRole("complementary"),
    row: (text: string | RegExp) => page.getByRole("row").filter({ hasText: text }),
    open: (route: string) => page.goto(`${origin}/console/#/${route}`),
  };
}
const [root, ann] = await Promise.all([
  startConsole(source.url, "root"),
  startConsole(follower.url, "ann"),
]);
const { page, panel, row, open } = root;
const following = ann.page.getByRole("region", { name: "Source" });

afterEach(() => assert.deepEqual(problems.splice(0), []));
after(() =>
  Promise.all([browser.close(), ...[root, ann, source, follower].map(({ stop }) => stop())]),
);

test("a follower that has no copy yet shows its phase and its members", async () => {
  await following.getByText(`Importing a snapshot of ${relayUrl}`).waitFor();
  await ann.page.getByText("No limit").waitFor();
  await ann.page.getByText(/all writers \d/).waitFor();
  await ann.row(/standby\s*Leader/).waitFor();
  await screenshot(ann.page, "importing");
  gate.emit("open");
});

test("a store shows its members, its quota and the latency of its disk", async () => {
  await row(/source\s*Leader.*\d m?s$/).waitFor();
  await page.getByText("% of 1 GiB").waitFor();
  const p99 = page.getByRole("figure", { name: "Disk syncs" }).getByText(/p99 \d/);
  for (let round = 0; !(await p99.isVisible()); round++) {
    assert.ok(round < 60, "the page does not show the syncs");
    await Promise.all([page.waitForResponse(/\/stores$/), put("/bank/rate", String(round))]);
  }
  await page.getByRole("link", { name: "Space" }).click();
  await page.getByRole("figure", { name: "Present values" }).getByText("/shop/orders/").waitFor();
  await screenshot(page, "bare-store");
});

test("members that lag or were not asked are told apart", async () => {
  // Two more members are added to the answer, which spares their processes.
  await page.route(/\/stores$/, async (route) => {
    const json = (await (await route.fetch()).json()) as { items: Store[] };
    const members = json.items[0]?.members ?? [];
    const status = members[0]?.status;
    const behind = status && { ...status, appliedIndex: status.appliedIndex - 13 };
    members.push({ id: "slow", status: behind }, { id: "far" });
    await route.fulfill({ json });
  });
  await row("slow").getByRole("cell").nth(2).getByText("13", { exact: true }).waitFor();
  await row(/far.*not among the endpoints/).waitFor();
  await page.unrouteAll({ behavior: "wait" });
});

test("keys are grouped by their slashes, and a large prefix has pages", async () => {
  await page.keyboard.press("2");
  await row(/\/shop\/\s*301 keys/).click();
  await row(/orders\/\s*300 keys/).click();
  await row("orders/1000").waitFor();
  await page.keyboard.press("End");
  await row("orders/1199").waitFor();
  await page.getByRole("link", { name: "Next page" }).click();
  await row("orders/1200").waitFor();
  assert.equal(await page.getByRole("grid").getAttribute("aria-rowcount"), "101");
  await page.getByRole("button", { name: "Up" }).click();
});

test("a key shows each version with its time, author and diff", async () => {
  await put("/shop/settings", settings(5));
  await row("settings").click();
  const version = panel.getByRole("region").filter({ hasText: "Modified" });
  await version.getByRole("heading", { name: /\d\d:\d\d:\d\d.*root/ }).waitFor();
  assert.equal(await version.getByRole("deletion").textContent(), '  "replicas": 3');
  assert.equal(await version.getByRole("insertion").textContent(), '  "replicas": 5');
  await row(/settings\s*2/).waitFor();
  await screenshot(page, "keys");
});

test("a deleted key is found with its last value, and markup is text", async () => {
  await put(`/shop/${MARKUP}`, MARKUP);
  await call("kv/deleterange", { key: btoa(`/shop/${MARKUP}`) });
  await page.getByRole("link", { name: "Deletions" }).click();
  await row("Deleted").click();
  await panel.getByText("This key does not exist now.").waitFor();
  assert.equal(await panel.getByRole("deletion").textContent(), MARKUP);
  assert.equal(await row("/shop/").count(), 1);
  assert.equal(await page.locator("main img").count(), 0);
  await page.getByRole("link", { name: "Changes" }).click();
  await row(MARKUP).and(row("Added")).click();
  await panel.getByRole("insertion").waitFor();
  await screenshot(page, "key-changes");
  await page.getByRole("link", { name: "Next page" }).click();
  await row("orders/1102").waitFor();
});

test("binary keys and values are escaped, and a large value is cut", async () => {
  await put("/bank/\xff", "k8s\0\n\x04name\x12\x07web:1.4");
  await put("/bank/\xff", "k8s\0\n\x04name\x12\x08web:1.10");
  await put("/bank/large", "x".repeat(102_400));
  await open("keys?prefix=/bank/");
  await row("/bank/\\xff").click();
  await panel.getByText("6b 38 73 00").waitFor();
  assert.equal(await panel.getByRole("deletion").textContent(), "\\x12\\x07web:1.4");
  await screenshot(page, "binary");
  await row("large").click();
  await panel.getByText("100 KiB").waitFor();
  await panel.getByText("Only the first 64 KiB are shown.").waitFor();
});

test("a user with one prefix sees only that, on a follower with its lag", async () => {
  await following.getByText(`Following ${relayUrl}`).waitFor();
  await ann.page
    .getByRole("figure", { name: "Lag behind the source" })
    .getByText(/lag \d/)
    .waitFor();
  await screenshot(ann.page, "following");
  for (const route of ["store?tab=space", "keys", "keys?view=changes"]) {
    await ann.open(route);
    await (
      route === "keys" ? ann.row("301 keys") : ann.page.getByText("/shop/orders/").first()
    ).waitFor();
    assert.doesNotMatch(await ann.page.content(), /bank/);
  }
  await ann.page.getByText("Only the keys that you may read").waitFor();
  await ann.page.getByLabel("Prefix").fill("/bank/");
  await ann.page.keyboard.press("Enter");
  await ann.page.getByText("You may not see this").waitFor();
  await ann.open("keys?open=/bank/pin");
  await ann.panel.getByText("permission denied").waitFor();
  await screenshot(ann.page, "denied");
  expectFailures(problems, /status of 403/);
});

test("versions have pages, and end at the compaction", async () => {
  const { revision } = (await put("/bank/counter", "0")).header;
  for (let count = 1; count <= 21; count++) await put("/bank/counter", String(count));
  await call("kv/compaction", { revision });
  await open("keys?open=/bank/counter");
  await panel.getByRole("link", { name: "Older versions" }).click();
  await panel.getByText(`up to revision ${revision} have been compacted`).waitFor();
  assert.equal(await panel.getByRole("insertion").textContent(), "1");
});

test("a follower that has lost its source says so, and still shows keys and versions", async () => {
  await page.close();
  await put("/shop/settings", settings(7));
  await ann.open("keys?open=/shop/settings");
  await ann.panel.getByRole("insertion").getByText('"replicas": 7').waitFor();
  await ann.open("store");
  await Promise.all([root.stop(), source.stop()]);
  await following.getByRole("paragraph").waitFor();
  await screenshot(ann.page, "source-lost");
  await ann.open("keys?open=/shop/settings");
  await ann.row("301 keys").waitFor();
  await ann.page.getByRole("alert").getByText("behind its source").waitFor();
  await ann.panel.getByRole("insertion").getByText('"replicas": 7').waitFor();
});

test("after signing out, the page asks for a new link", async () => {
  await ann.page.getByRole("button", { name: "Sign out" }).click();
  await ann.page.getByText("open the link that it prints").waitFor();
  assert.equal(await ann.page.getByLabel("Bearer token").count(), 0);
  await ann.page.close();
  expectFailures(problems, /status of 401/);
});
