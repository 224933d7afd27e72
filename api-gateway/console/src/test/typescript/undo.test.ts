import assert from "node:assert/strict";
import { test } from "node:test";
import { sendUndo } from "../../main/typescript/api/undo";
import { ScriptedGateway } from "./scripted-gateway";

const body = { metadata: { name: "shop", resourceVersion: "1" } };
const plan = {
  request: { method: "POST", path: "/api/v1/namespaces", body },
  restoreKeys: "/kv/shop/?restore=7",
};

test("an undo restores keys page by page, and says so if it stops", async (context) => {
  const gateway = new ScriptedGateway(context);
  const failed = assert.rejects(sendUndo("8.0", plan), /incomplete: not all keys.*quota/);
  await gateway.answer({}, Response.json(plan));
  await gateway.answer(
    { fieldManager: "leme-console" },
    Response.json({ metadata: { name: "shop", resourceVersion: "2" } }),
  );
  await gateway.answer({ restore: "7", continue: null }, Response.json({ continue: "61" }));
  await gateway.answer({ continue: "61" }, Response.json({ message: "quota" }, { status: 403 }));
  await failed;
});

test("an undo that the server stores otherwise is incomplete", async (context) => {
  const gateway = new ScriptedGateway(context);
  const failed = assert.rejects(sendUndo("8.0", plan), /incomplete.*metadata.name/);
  await gateway.answer({}, Response.json(plan));
  await gateway.answer({}, Response.json({}));
  await gateway.answer({ restore: "7" }, Response.json({}));
  await failed;
});
