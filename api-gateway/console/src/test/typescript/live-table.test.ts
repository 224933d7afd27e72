import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { connected } from "../../main/typescript/api/client";
import { LiveTable } from "../../main/typescript/api/live-table";
import { ScriptedGateway } from "./scripted-gateway";

function table(resourceVersion: string, names: string[], token?: string) {
  return {
    metadata: { resourceVersion, continue: token },
    columnDefinitions: [{ name: "Name", priority: 0 }],
    rows: names.map((name) => ({ cells: [name], object: { metadata: { name } } })),
  };
}

/** Sends the events byte by byte, and ends. */
function stream(...events: [string, unknown][]): Response {
  const text = events.map(([type, object]) => JSON.stringify({ type, object }) + "\n").join("");
  const body = new ReadableStream<Uint8Array>({
    start(controller) {
      for (const byte of new TextEncoder().encode(text)) controller.enqueue(Uint8Array.of(byte));
      controller.close();
    },
  });
  return new Response(body);
}

function start(context: TestContext) {
  const gateway = new ScriptedGateway(context);
  const live = new LiveTable("/api/v1/pods", true);
  void live.run(gateway.signal);
  return { gateway, state: live.state, names: () => [...live.state.value.rows.keys()].join() };
}

test("a table shows each page, and then watches from the version of the list", async (context) => {
  const { gateway, names } = start(context);
  await gateway.answer({ continue: null }, Response.json(table("5", ["a"], "next")));
  await gateway.until(() => names() === "a");
  await gateway.answer({ continue: "next" }, Response.json(table("5", ["b"])));
  const events = stream(["ADDED", table("6", ["ü"])], ["DELETED", table("7", ["a"])]);
  await gateway.answer({ watch: "true", resourceVersion: "5" }, events);
  await gateway.until(() => names() === "b,ü");
});

test("a broken watch resumes from the last bookmark", async (context) => {
  const { gateway, state, names } = start(context);
  await gateway.answer({}, Response.json(table("5", ["a"])));
  await gateway.answer({}, stream(["BOOKMARK", table("9", [""])]));
  await gateway.answer({ resourceVersion: "9" }, new TypeError("Failed to fetch"));
  await gateway.until(() => state.value.phase === "reconnecting");
  assert.equal(connected.value, false);
  await gateway.answer({ resourceVersion: "9" }, stream());
  await gateway.until(() => state.value.phase === "live");
  assert.equal(connected.value, true);
  assert.equal(names(), "a");
});

test("after 410 the old rows stay until a new list is complete", async (context) => {
  const { gateway, names } = start(context);
  await gateway.answer({}, Response.json(table("5", ["a"])));
  await gateway.answer({}, stream(["ERROR", { code: 410, message: "too old" }]));
  await gateway.answer({ watch: null }, Response.json(table("20", ["b"], "next")));
  await gateway.answer({ continue: "next" }, Response.json({}, { status: 410 }));
  assert.equal(names(), "a");
  await gateway.answer({ continue: null }, Response.json(table("30", ["c"])));
  await gateway.answer({ resourceVersion: "30" }, stream());
  assert.equal(names(), "c");
});

test("a user who may list but not watch keeps the rows", async (context) => {
  const { gateway, state, names } = start(context);
  await gateway.answer({}, Response.json(table("5", ["a"])));
  await gateway.answer({ watch: "true" }, Response.json({}, { status: 403 }));
  await gateway.until(() => state.value.phase === "fixed");
  assert.equal(names(), "a");
});

test("a forbidden list fails with the gateway's message", async (context) => {
  const { gateway, state } = start(context);
  await gateway.answer({}, Response.json({ message: "pods is forbidden" }, { status: 403 }));
  await gateway.until(() => state.value.phase === "failed");
  assert.equal(state.value.error?.message, "pods is forbidden");
});
