import assert from "node:assert/strict";
import { test } from "node:test";
import { screenshot } from "./browser";
import { deployment, filterBy, leme, page, panel, row } from "./story-setup";

const MARKUP = `<img src=x onerror="alert(1)"><b>bold`;

await page.goto(leme.link);
await page.getByText("No keys").waitFor();

test("keys appear with their values as text, in pages and by prefix", async () => {
  await leme.call("PUT", "/kv/default/app/colour", "red");
  await leme.call("PUT", "/kv/default/app/config", { replicas: 3, mode: "fast" });
  await leme.call("PUT", "/kv/default/app/page", MARKUP);
  await leme.call("PUT", "/kv/default/binary%FF", "");
  await leme.call("PUT", "/kv/default/workers/a?ttl=10m", "10.0.0.7:8080");
  await row(/workers\/a.*with lease/).waitFor();
  await row("binary\\xff").waitFor();
  await row("app/config").click();
  await panel.getByText('"replicas": 3').waitFor();
  await screenshot(page, "namespace-keys");
  await row(MARKUP).click();
  await panel.getByText(MARKUP).waitFor();
  assert.equal(await page.locator("main img, main b").count(), 0);
  for (let i = 100; i <= 200; i++) await leme.call("PUT", `/kv/default/many/${i}`, "x");
  await filterBy("many/\n");
  await page.getByRole("link", { name: "Next page" }).click();
  await row("many/200").waitFor();
  await page.getByText("1 key on this page").waitFor();
  await page.getByLabel("Namespace").selectOption("kube-public");
  await page.getByText("No keys").waitFor();
});

test("a cluster with pods opens on them", async () => {
  await leme.call("POST", "/apis/apps/v1/namespaces/default/deployments", deployment("web", 1));
  await page.goto(`${leme.origin}/console/#/cluster`);
  await row("Running").waitFor();
  await page.goto(`${leme.origin}/console/`);
  await row("Running").waitFor();
});
