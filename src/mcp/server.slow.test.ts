import { execFileSync } from "node:child_process";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Client, InMemoryTransport } from "@modelcontextprotocol/client";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { formatAnalysisResponse } from "./format-responses.ts";
import { loadDesignArgument } from "./load-design.ts";
import { createServer } from "./server.ts";

const parentFolder = mkdtempSync(join(tmpdir(), "plimsoll-mcp-"));
const folder = join(parentFolder, "project");
const client = new Client({ name: "test", version: "1" });
const design = "web 100/s -> api x2 -> pg";

const rasterize = vi.fn(async (_image: unknown) => null);

beforeAll(async () => {
  mkdirSync(folder);
  const [serverTransport, clientTransport] = InMemoryTransport.createLinkedPair();
  const renderers = { rasterize, renderImage: vi.fn(), writePdf: vi.fn() };
  const write = (path: string, content: string | Uint8Array) => writeFileSync(path, content);
  await createServer({ folder, editorUrl: "http://localhost/", write, ...renderers }).connect(serverTransport);
  await client.connect(clientTransport);
});

afterAll(async () => {
  await client.close();
  rmSync(parentFolder, { recursive: true });
});

async function callTool(name: string, args: Record<string, unknown>): Promise<string> {
  const {
    content: [first],
    isError,
  } = await client.callTool({ name, arguments: args });
  const text = first?.type === "text" ? first.text : "";
  expect(text.length).toBeLessThanOrEqual(args["detail"] === "parts" ? 12_000 : 4000);
  return isError === true ? `Rejected: ${text}` : text;
}

test("what_if answers a question, with totals that match its schema", async () => {
  const args = { design, spike: 2, down: "PostgreSQL", for: "1m" };
  expect((await client.callTool({ name: "what_if", arguments: args })).structuredContent).toMatchObject({
    summary: expect.stringMatching(/Now +What if/),
    isTruncated: false,
    answer: { outcome: "bad" },
    spike: { failedRequests: expect.closeTo(2 * 100 * 60, 0) },
  });
  expect(await callTool("what_if", { ...args, without: "api" })).toMatch(/^Rejected: without: /);
});

test("MCP tools respond within the size limit and name the method behind their metrics", async () => {
  expect((await client.listTools()).tools).toHaveLength(11);
  expect(await callTool("find_parts", { words: "redis" })).toMatch(/^cache: /);
  expect(await callTool("find_parts", { kind: "cache" })).toContain("cache/memcached");
  expect(await callTool("find_parts", { kind: "cache" })).toMatch(/hitRatio = 0\.\d+ \(ratio\)/);
  expect(await callTool("analyze_design", { design, detail: "parts" })).toMatch(
    /Max throughput: .*\((?:exact|approximation): .*→ PostgreSQL/s,
  );
  expect(await callTool("simulate_design", { design, seconds: 5 })).toMatch(
    /^Simulated .*± \| Analytic.*\| p50 \| \d/s,
  );
  expect(await callTool("what_if", { design, without: "PostgreSQL" })).toContain("If PostgreSQL fails: ");
  expect(await callTool("plan_instances", { design, load: 50 })).toMatch(/API: 2 → \d/);
  expect(JSON.stringify(await client.readResource({ uri: "plimsoll://templates/url-shortener" }))).toContain(
    "Redirect API",
  );
});

test("calibrate_design saves the fit only with the file's fingerprint, and reads only inside its folder", async () => {
  const file = "calibrated.plimsoll.json";
  await callTool("save_design", { design, file });
  const args = { file, component: "api", measurements: [{ ratePerSecond: 100, meanMs: 40 }] };
  const preview = await callTool("calibrate_design", args);
  expect(preview).toMatch(/Mean +40\sms .* 40\sms +0%/);
  expect(await callTool("calibrate_design", { ...args, replaces: "stale" })).toMatch(/^Rejected: replaces/);
  expect(await callTool("calibrate_design", { file, results: ["../k6.json"] })).toMatch(/^Rejected: .*outside/);
  expect(readFileSync(join(folder, file), "utf8")).not.toContain("measurements");
  await callTool("calibrate_design", { ...args, replaces: /fingerprint: (\w+)/.exec(preview)?.[1] });
  expect(JSON.parse(readFileSync(join(folder, file), "utf8")).nodes[1]).toHaveProperty("calibrated.latencyMs");
});

test("simulate_design reports results for a scenario that changes over time", async () => {
  const outage = {
    format: "plimsoll",
    version: 1,
    nodes: [
      { id: "web", kind: "client" },
      { id: "api", kind: "service" },
    ],
    edges: [{ source: "web", target: "api" }],
    journeys: [{ id: "browse", source: "web", ratePerSecond: 100 }],
    scenarios: [{ id: "outage", effects: [{ type: "down", target: "api", atMs: 5000 }] }],
  };
  expect(await callTool("simulate_design", { design: outage, scenario: "outage", seconds: 10 })).toMatch(
    /Failing: (?:4[89]|5[01])[\d.]*% of requests completed.*browse \| Error rate \| \d/su,
  );
});

test("an invalid design returns its errors, truncated to the size limit", async () => {
  const nodes = Array.from({ length: 60 }, (_, at) => ({ id: `n${at}`, kind: "cache", colours: 1 }));
  expect(await callTool("analyze_design", { design: { format: "plimsoll", version: 1, nodes } })).toMatch(
    /^Rejected: \$\.nodes\[0\]\.colours: .*; expected .*Truncated/s,
  );
  expect(await callTool("simulate_design", { design, seconds: 61 })).toMatch(/^Rejected/);
});

test("save_design overwrites a file only if the caller passes its current fingerprint", async () => {
  const file = "docs/shop.plimsoll.json";
  expect(await callTool("save_design", { design, file })).toMatch(/^Saved/);
  expect(await callTool("save_design", { design: "web -> redis", file })).toMatch(/^Rejected: replaces/);
  const [, replaces] = /File fingerprint: (\w{8})/.exec(await callTool("analyze_design", { file })) ?? [];
  expect(await callTool("save_design", { design: "web -> redis", file, replaces })).toMatch(/^Saved/);
  expect(await callTool("save_design", { design, file, replaces })).toMatch(/^Rejected: replaces/);
  expect(readFileSync(join(folder, file), "utf8")).toContain("Redis");
});

test("MCP tools reject paths outside the server's folder", async () => {
  symlinkSync(parentFolder, join(folder, "up"));
  const outside = join(parentFolder, "a.plimsoll.json");
  for (const file of ["../a.plimsoll.json", "up/a.plimsoll.json", outside]) {
    expect(await callTool("save_design", { design, file })).toContain("is outside the server's folder");
    expect(await callTool("analyze_design", { file })).toContain("is outside the server's folder");
  }
  expect(existsSync(outside)).toBe(false);
});

test("imports a file with a rate, and reads the files that it includes only inside the server's folder", async () => {
  const service = (name: string) => `services:\n  ${name}:\n    build: .\n    ports: ["80:80"]\n`;
  writeFileSync(join(folder, "inside.yaml"), service("inner"));
  writeFileSync(join(parentFolder, "outside.yaml"), service("outer"));
  symlinkSync(join(parentFolder, "outside.yaml"), join(folder, "link.yaml"));
  writeFileSync(join(folder, "compose.yaml"), `include: [inside.yaml, ../outside.yaml, link.yaml]\n${service("api")}`);
  const response = await callTool("analyze_design", { file: "compose.yaml", rate: 100 });
  expect(response).toMatch(/Imported 3 components \(1 guessed\).*inner.*Max throughput/s);
  expect(response).not.toContain("outer");
});

test("reports the file in a folder that is too large or broken, and doesn't follow a link loop", async () => {
  const shop = join(folder, "shop");
  const compose = "services:\n  db:\n    image: postgres\n    environment:\n      PASSWORD: ";
  mkdirSync(shop);
  symlinkSync(shop, join(shop, "loop"));
  writeFileSync(join(shop, "compose.yaml"), `${compose}hunter2\n`);
  writeFileSync(join(shop, "traces.json"), "");
  truncateSync(join(shop, "traces.json"), 60_000_000);
  const imported = await callTool("analyze_design", { file: "shop", rate: 100 });
  expect(imported).toContain("Part of the folder wasn't read");
  expect(await callTool("analyze_design", { file: "shop/traces.json" })).toMatch(/^Rejected: .*too large/s);
  writeFileSync(join(shop, "compose.yaml"), `${compose}"hunter2\n`);
  const rejected = await callTool("analyze_design", { file: "shop" });
  expect(rejected).toMatch(/^Rejected: .*shop\/compose\.yaml:\d+: The YAML is invalid/s);
  expect(imported + rejected).not.toContain("hunter2");
});

test("describes itself and its tools, and returns the main metrics as structured content", async () => {
  expect(client.getInstructions()).toContain(folder);
  const { tools } = await client.listTools();
  expect(tools.filter(({ title, outputSchema }) => !title || !outputSchema)).toEqual([]);
  const queue = {
    format: "plimsoll",
    version: 1,
    nodes: [
      { id: "web", kind: "client" },
      { id: "api", kind: "service", settings: { concurrency: 1, capacityPerSecond: 200, latencyMs: 5 } },
    ],
    edges: [{ source: "web", target: "api", settings: { networkMs: 0 } }],
    journeys: [{ id: "buy", source: "web", ratePerSecond: 100 }],
  };
  const analyze = async (load: number) =>
    (await client.callTool({ name: "analyze_design", arguments: { design: queue, load } })).structuredContent;
  // In an M/M/1 queue, p99 = ln(100) / (200 − 100) s.
  expect(await analyze(1)).toMatchObject({
    summary: expect.stringContaining("Max throughput"),
    passed: true,
    bottleneck: "api",
    journeys: [{ id: "buy", p99Ms: expect.closeTo(10 * Math.log(100), 0) }],
  });
  expect(await analyze(3)).toMatchObject({ passed: false, journeys: [{ p99Ms: null }] });
});

test("analyze_design lets auto-sized counts follow the load only with scale", async () => {
  const design = "client reads 1k/s -> lb -> service -> database";
  const analyze = async (scale: boolean) =>
    (await client.callTool({ name: "analyze_design", arguments: { design, load: 5, scale } })).structuredContent;
  expect(await analyze(false)).toMatchObject({ passed: false, bottleneck: "service" });
  expect(await analyze(true)).toMatchObject({ passed: true, withScaling: { bottleneck: "database" } });
});

test.each([
  ["Mermaid", "flowchart LR\n web --> api --> db[(pg)]"],
  ["D2", "web -> api\napi -> db\ndb: Orders {\n  shape: cylinder\n}"],
  ["Docker Compose", "```yaml\nservices:\n  db:\n    image: postgres\n```"],
])("detects %s in the design argument", async (format, text) => {
  expect(await callTool("analyze_design", { design: text })).toMatch(new RegExp(`^Imported .*${format}`));
});

test("explains input that it can't use instead of ignoring it", async () => {
  expect(await callTool("analyze_design", { design: 'module "web" {\n  source = "acme/web/aws"\n}' })).toMatch(
    /^Rejected: .*terraform show -json/,
  );
  expect(await callTool("analyze_design", { design, file: "other.yaml" })).toContain(`"file" wasn't read`);
  const tooLong = await callTool("simulate_design", { design: "web 500k/s -> api x9000", seconds: 60 });
  expect(tooLong).toMatch(/^Rejected: .*"seconds" or "load"/);
});

test("save_design imports a source file with the files that it's merged with", async () => {
  writeFileSync(join(folder, "base.yaml"), "services:\n  db:\n    image: postgres\n");
  writeFileSync(join(folder, "more.yaml"), "services:\n  sessions:\n    image: redis\n    profiles: [full]\n");
  const args = { source: "base.yaml", with: ["more.yaml"], profiles: ["full"], file: "imported.plimsoll.json" };
  expect(await callTool("save_design", args)).toMatch(/^Saved/);
  expect(readFileSync(join(folder, args.file), "utf8")).toContain('"kind": "cache"');
  expect(await callTool("analyze_design", { file: "base.yaml", with: ["../x.yaml"] })).toMatch(/^Rejected: with: /);
});

const designStart = '{ "format": "plimsoll", "version": 1,\n';

test.each([
  ["hunter2=value", /^Rejected: broken: .*supported format/],
  ['{ "token": hunter2 }', /^Rejected: broken:1:12: /],
  [`${designStart}hunter2 }`, /^Rejected: broken:2:1: .*JSON is incomplete/],
  [`${designStart}"hunter2": 1 }`, /^Rejected: broken:2:1: \$: Unknown key\. It may be from a newer release/],
  [`${designStart}"nodes": [{ "id": "a", "kind": "hunter2" }] }`, /\$\.nodes\[0\]\.kind: Unknown component type/],
  [
    `${designStart}"nodes": [{ "id": "a", "kind": "cache", "settings": { "hitRatio": "hunter2" } }] }`,
    /settings\.hitRatio: .*; expected a number/,
  ],
  [
    `${designStart}"nodes": [{ "id": "hunter2", "kind": "cache" }], "edges": [{ "source": "hunter2", "target": "hunter22" }] }`,
    /target: Nothing has this ID; expected an existing \w+ ID$/,
  ],
  ["<mxfile><diagram><hunter2></diagram></mxfile>", /XML is invalid/],
  ["gantt\n title hunter2", /^Rejected/],
])("locates the error in %j without quoting the file", async (content, expected) => {
  writeFileSync(join(folder, "broken"), content);
  const response = await callTool("analyze_design", { file: "broken" });
  expect(response).toMatch(expected);
  expect(response + (await callTool("calibrate_design", { design, results: ["broken"] }))).not.toContain("hunter");
});

test("MCP tools read a sketch from a file with any name, and reject prose", async () => {
  writeFileSync(join(folder, "sketch"), design);
  expect(await callTool("analyze_design", { file: "sketch" })).toContain("Max throughput");
  expect(await callTool("analyze_design", { design: "Can you design a shop for me?" })).toMatch(
    /^Rejected: .*a sketch/,
  );
});

test.each(["relational-database", "load-balancer", "queue"])(
  "find_parts has space for the presets of %s",
  async (kind) => {
    expect(await callTool("find_parts", { kind })).toContain(`${kind}/managed-`);
  },
);

test("save_design draws a journey as a sequence diagram, and saves nothing if the journey is unknown", async () => {
  const args = {
    design: "journey Checkout: writes 5/s {\nweb -> api -> pg: save order\n}",
    file: "route.plimsoll.json",
  };
  expect(await callTool("save_design", { ...args, journey: "missing" })).toMatch(/^Rejected: journey.*checkout/s);
  expect(existsSync(join(folder, args.file))).toBe(false);
  expect(await callTool("save_design", { ...args, journey: "checkout" })).toMatch(/^Saved/);
  expect(rasterize.mock.lastCall?.[0]).toContain("Step 2: save order, API to PostgreSQL");
});

const read = (file: string): string => readFileSync(join(folder, file), "utf8");

test("edit_design leaves the file as it was if any of the edit fails", async () => {
  const file = "atomic.plimsoll.json";
  await callTool("save_design", { design: `${design}\neast { worker }\nwest { worker }`, file });
  const original = read(file);
  for (const [edit, reason] of [
    [{ text: "api x8\napi ->" }, "Line 2"],
    [{ text: "api (flavor: 3)" }, "no “flavor” setting"],
    [{ text: "apj x8" }, 'expected "API"'],
    [{ text: "postgres with failover" }, "isn't in the design"],
    [{ text: "api on m7g.lrage" }, "on m7g.large"],
    [{ text: "worker x3" }, "ambiguous"],
    [{ text: "flowchart LR\n a --> b" }, "another format"],
    [{ remove: "web -> pg" }, "isn't in the design"],
    [{ fixes: "missing" }, "no verified fix"],
    [{ replaces: "stale" }, "out of date"],
    [{ preview: true }, "2 → 8"],
  ] as const) {
    expect(await callTool("edit_design", { file, text: "api x8", ...edit })).toContain(reason);
    expect(read(file)).toBe(original);
  }
  expect(await callTool("edit_design", { file, text: '"worker" x3; worker-2 x5' })).toMatch(/→ 3 .*→ 5 /s);
  for (const name of ["chart.mmd", "chart.plimsoll.json"]) {
    writeFileSync(join(folder, name), "flowchart LR\n web --> api");
    expect(await callTool("edit_design", { file: name, text: "api x8" })).toMatch(/^Rejected: .*save_design/);
  }
});

test("concurrent edits all apply, and every overwritten version has a backup", async () => {
  const file = "busy.plimsoll.json";
  await callTool("save_design", { design, file });
  const original = read(file);
  const [, typo] = await Promise.all(["api x8", "apj -> pg"].map((text) => callTool("edit_design", { file, text })));
  expect(typo).toMatch(/Created a new component.*If you meant "API"/);
  const current = await callTool("read_design", { file });
  expect(current).toMatch(/x8.*Apj = apj/s);
  const replaces = /fingerprint: (\w+)/.exec(current)?.[1];
  expect(await callTool("save_design", { design: "api x8", file, replaces })).toMatch(/Removed:.*Component Postgre/s);
  const before = `.plimsoll-backups/1-${file}`;
  expect(read(before)).toBe(original);
  expect(await callTool("compare_designs", { file, before })).toContain("2 → 8");
  expect(await callTool("compare_designs", { file })).not.toContain("2 → 8");
});

test("a backup is as private as its file, and Git ignores it", async () => {
  const repository = join(folder, "repository");
  execFileSync("git", ["init", "--quiet", repository]);
  writeFileSync(join(repository, "shop.line.txt"), design, { mode: 0o600 });
  for (const text of ["api x3", "api x4"]) await callTool("edit_design", { file: "repository/shop.line.txt", text });
  const untracked = execFileSync("git", ["ls-files", "--others", "--exclude-standard"], { cwd: repository });
  expect(String(untracked)).toBe("shop.line.txt\n");
  expect(statSync(join(repository, ".plimsoll-backups/2-shop.line.txt")).mode & 0o777).toBe(0o600);
});

test("edit_design accepts the answers that analyze_design lists", async () => {
  const file = "questions.plimsoll.json";
  await callTool("save_design", { file, design: "users reads 1000/s -> api -> postgres, elasticsearch" });
  const question = "How often does API call Elasticsearch?";
  const text = '"API" -> "Elasticsearch": 10%';
  expect((await client.callTool({ name: "analyze_design", arguments: { file } })).structuredContent).toMatchObject({
    summary: expect.stringContaining(`edit_design.\n  ${question}`),
    questions: expect.arrayContaining([
      expect.objectContaining({ question, answers: expect.arrayContaining([expect.objectContaining({ text })]) }),
    ]),
  });
  expect(await callTool("edit_design", { file, text })).not.toMatch(/^Rejected/);
  expect(await callTool("analyze_design", { file })).not.toContain(question);
});

test("edit_design accepts the fix IDs that analyze_design lists", async () => {
  const file = "fixed.plimsoll.json";
  await callTool("save_design", { design, file });
  const [, id] = /standby.*ID "(.*)"/.exec(await callTool("analyze_design", { file, allRisks: true })) ?? [];
  expect(await callTool("edit_design", { file, fixes: [id, id] })).toMatch(/Skipped.*Availability.*0 → 1 standby/s);
  expect(await callTool("what_if", { file, without: "postgres" })).toContain("PostgreSQL fails");
  expect(JSON.stringify(await client.readResource({ uri: "plimsoll://syntax" }))).toContain("with a standby");
});

test("export_design names what a text export leaves out", async () => {
  const withScenario = JSON.stringify({ format: "plimsoll", version: 1, scenarios: [{ id: "spike" }] });
  const response = await callTool("export_design", { design: withScenario, out: "partial.txt" });
  expect(response).toContain("leaves out 1 what-if scenario");
});

test("export_design overwrites only on request, and exports and backups stay in the folder", async () => {
  const exportTo = (out: string, overwrite = true) => callTool("export_design", { design, out, overwrite });
  mkdirSync(join(folder, "linked"));
  symlinkSync(parentFolder, join(folder, "linked/.plimsoll-backups"));
  for (const name of ["old.mmd", "linked/old.mmd"]) writeFileSync(join(folder, name), "old");
  expect(await exportTo("old.mmd", false)).toContain("already exists");
  expect(await exportTo("old.mmd")).toMatch(/^Saved/);
  expect([read("old.mmd"), read(".plimsoll-backups/1-old.mmd")]).toEqual([expect.stringContaining("flowchart"), "old"]);
  expect(await exportTo("package.json")).toMatch(/^Rejected/);
  for (const out of ["../a.mmd", "linked/.plimsoll-backups/a.mmd", "linked/old.mmd"])
    expect(await exportTo(out)).toContain("outside the server's folder");
});

test("an analysis that's too long lists fewer guesses, and counts the rest", () => {
  const loaded = loadDesignArgument({ design: `${design}, redis, sqs, stripe` }, folder).design;
  const format = (maxChars?: number) => formatAnalysisResponse(loaded, {}, false, maxChars).lines.join("\n");
  const { length } = format();
  const shorter = format(length - 1);
  expect(shorter.length).toBeLessThan(length);
  expect(shorter).toMatch(/\d more\. Pass "detail"/);
});

test.each([
  ["analyze_design", { desing: design }, /Unknown argument "desing". Did you mean "design"\? Valid.*file, rate/],
  ["export_design", { design, format: "jpeg" }, /"format" must be one of: .*png.*link/],
  ["analyze_design", { design, rate: "5", with: [1] }, /"rate" must be a number. "with" must be an array of strings/],
  ["simulate_design", { design, seconds: 61 }, /"seconds" must be a number of at most 60/],
  ["analyze_design", { design: 3 }, /"design" must be an object or a string/],
  ["save_design", { design }, /"file" is required, and must be a string/],
])("%s names the invalid argument in %j", async (name, args, message) => {
  expect(await callTool(name, args)).toMatch(new RegExp(`^Rejected: .*${message.source}`));
});
