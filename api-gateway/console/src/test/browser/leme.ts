import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import { request } from "node:https";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";

const OPTIONS =
  "--nodes 3 --in-memory --exit-on-stdin-close --gateway-port 0 --client-port 0 --peer-port 0";

/** A running `leme up`, and its administrator's client of the API. */
export interface Leme {
  link: string;
  origin: string;
  log: () => string;
  call: (method: string, path: string, body?: unknown) => Promise<string>;
  stop: () => Promise<void>;
}

/**
 * Runs `./leme` in the source tree, or the command in `LEME`, and waits until it has printed a
 * match of `ready`.
 */
export async function startCommand(words: string, ready: RegExp) {
  const child = spawn(`exec ${process.env.LEME ?? "./leme"} ${words}`, {
    shell: true,
    cwd: "../..",
  });
  process.on("exit", () => child.kill());
  const ended = once(child, "close");
  let log = "";
  const printed = new Promise<string>((resolve) => {
    for (const stream of [child.stdout, child.stderr]) {
      stream.setEncoding("utf8").on("data", (chunk: string) => {
        log += chunk;
        const found = ready.exec(log);
        if (found) resolve(found[0]);
      });
    }
  });
  const match = await Promise.race([
    printed,
    ended.then(() => assert.fail(`leme ${words} has ended:\n${log}`)),
  ]);
  const stop = async () => {
    child.kill();
    await ended;
  };
  return { match, log: () => log, stop };
}

/** Starts a store of one member that syncs its log. */
export async function startStore(name: string, flags: string) {
  const servers = [createServer(), createServer()];
  await Promise.all(servers.map((each) => once(each.listen(0, "127.0.0.1"), "listening")));
  const [url = "", peer = ""] = servers.map(
    (each) => `http://127.0.0.1:${(each.address() as AddressInfo).port}`,
  );
  await Promise.all(servers.map((each) => once(each.close(), "close")));
  const folder = mkdtempSync(join(tmpdir(), "leme-console-"));
  process.on("exit", () => rmSync(folder, { recursive: true, force: true }));
  const words = [
    `store --name ${name} --data-dir '${folder}' --exit-on-stdin-close ${flags}`,
    `--listen-client-urls ${url} --advertise-client-urls ${url} --listen-peer-urls ${peer}`,
    `--initial-advertise-peer-urls ${peer} --initial-cluster ${name}=${peer}`,
  ];
  return { url, ...(await startCommand(words.join(" "), /ready to serve/)) };
}

export async function startLeme(): Promise<Leme> {
  const { log, stop } = await startCommand(`up ${OPTIONS}`, /Stop with Ctrl-C/);
  const origin = valueOf("Kubernetes API ", log());
  const kubeconfig = readFileSync(valueOf("kubeconfig ", log()), "utf8");
  const ca = Buffer.from(valueOf("certificate-authority-data:", kubeconfig), "base64");
  const call: Leme["call"] = async (method, path, body) => {
    const headers = {
      Authorization: `Bearer ${valueOf("token:", kubeconfig)}`,
      "Content-Type": `application/${method === "PATCH" ? "strategic-merge-patch+" : ""}json`,
      "User-Agent": "deploy-script/1.0",
    };
    // An ordinary client: it trusts the cluster's authority alone.
    const sent = request(origin + path, { method, headers, ca, family: 4, agent: false });
    sent.end(typeof body === "string" ? body : JSON.stringify(body));
    const [response] = (await once(sent, "response")) as [IncomingMessage];
    const answer = await text(response);
    assert.ok((response.statusCode ?? 500) < 300, `${method} ${path}: ${answer}`);
    return answer;
  };
  // The banner has a link only on a terminal, so this asks for one as `leme console` does.
  const { token } = JSON.parse(await call("POST", "/console/links", {})) as { token: string };
  return { link: `${origin}/console/#token=${token}`, origin, log, call, stop };
}

function valueOf(label: string, lines: string): string {
  const value = new RegExp(`^ +${label} +(.+)$`, "m").exec(lines)?.[1];
  assert.ok(value, `no line starts with ${label}`);
  return value;
}
