import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { ChangeFeed, MAX_CHANGES } from "../../main/typescript/api/change-feed";
import { ScriptedGateway } from "./scripted-gateway";

function page(resourceVersion: number, revisions: number[], token?: string): Response {
  return Response.json({
    metadata: { resourceVersion: String(resourceVersion), continue: token },
    items: revisions.map((each) => ({ metadata: { name: `${each}.0` }, revision: String(each) })),
  });
}

function start(context: TestContext, until = "") {
  const gateway = new ScriptedGateway(context);
  const feed = new ChangeFeed("", until);
  void feed.run(gateway.signal);
  const revisions = () => feed.state.value.changes.map(({ revision }) => revision).join();
  return { gateway, feed, revisions };
}

test("a feed reads on after an empty page, and then asks for newer changes", async (context) => {
  const { gateway, revisions } = start(context);
  await gateway.answer({ continue: null }, page(9, [], "next"));
  await gateway.answer({ continue: "next" }, page(9, [3, 2]));
  await gateway.answer({ fieldSelector: "since=9" }, page(12, [11]));
  await gateway.answer({ fieldSelector: "since=12" }, page(12, []));
  assert.equal(revisions(), "11,3,2");
});

test("a feed that can't keep up starts again, and shows no gap", async (context) => {
  const { gateway, revisions } = start(context);
  await gateway.answer({}, page(9, [3]));
  await gateway.answer({ fieldSelector: "since=9" }, page(9000, [9000], "more"));
  await gateway.answer({ fieldSelector: null, continue: null }, page(9001, [9001, 9000]));
  await gateway.until(() => revisions() === "9001,9000");
});

test("a full feed drops its oldest changes, and knows where they begin", async (context) => {
  const { gateway, feed } = start(context);
  await gateway.answer({}, page(3, [3, 2, 1]));
  const newer = Array.from({ length: MAX_CHANGES - 1 }, (_, index) => 9000 - index);
  await gateway.answer({}, page(9000, newer));
  await gateway.until(() => feed.state.value.changes.length === MAX_CHANGES);
  assert.deepEqual(feed.state.value.older, { until: "2", token: "" });
});

test("a feed of the past goes on after a break, and asks for nothing newer", async (context) => {
  const { gateway, revisions } = start(context, "5");
  await gateway.answer({ fieldSelector: "until=5" }, page(5, [4], "next"));
  await gateway.answer({ continue: "next" }, new TypeError("Failed to fetch"));
  await gateway.answer({ fieldSelector: "until=5", continue: "next" }, page(5, [2]));
  await gateway.until(() => revisions() === "4,2");
});
