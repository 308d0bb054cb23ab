import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import * as v from "valibot";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { cliPath, runCli } from "#tests/support/run-cli.ts";
import { runInProcess } from "#tests/support/run-in-process.ts";
import manifest from "../../package.json" with { type: "json" };

let folder = "";
const inFolder = (name: string) => join(folder, name);

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "plimsoll-command-"));
  writeFileSync(inFolder("shop.plimsoll.json"), JSON.stringify(shop(50)));
  writeFileSync(inFolder("slow.plimsoll.json"), JSON.stringify(shop(1)));
});

afterAll(() => rmSync(folder, { recursive: true, force: true }));

/**
 * One server with a capacity of 200 req/s (an M/M/1 queue). At 100 req/s, p99 is ln(100) / (200 − 100) s = 46 ms
 * (Kleinrock 1975, 3.2).
 */
function shop(targetMs: number) {
  return {
    format: "plimsoll",
    version: 2,
    name: "Shop \u001b[31m\u009b31m",
    journeys: [{ id: "buy", source: "user", ratePerSecond: 100, latencyTargets: [{ percentile: 99, ms: targetMs }] }],
    nodes: [
      { id: "user", kind: "client" },
      {
        id: "api",
        kind: "service",
        settings: { concurrency: 1, capacityPerSecond: 200, latencyMs: 5, holdsWorkerWhileWaiting: false },
      },
    ],
    edges: [{ id: "e", source: "user", target: "api", settings: { networkMs: 0 } }],
    scenarios: [{ id: "rush", effects: [{ type: "traffic", amount: 3 }] }],
  };
}

function plimsoll(...args: readonly string[]) {
  return run(args);
}

/** Faster than `plimsoll`, but messages name files by their absolute paths. */
function inProcess(...args: readonly string[]) {
  return runInProcess(args.map((arg) => (/\.[a-z]+$/.test(arg) ? resolve(folder, arg) : arg)));
}

/** Runs the CLI with optional standard input and environment variables. */
function run(args: readonly string[], { input = "", env = {} }: { input?: string; env?: NodeJS.ProcessEnv } = {}) {
  return runCli(args, { cwd: folder, input, env: { ...process.env, ...env } });
}

const number = v.number();
const nullableNumber = v.nullable(v.number());
const percentiles = v.object({
  mean: nullableNumber,
  p50: nullableNumber,
  p90: nullableNumber,
  p95: nullableNumber,
  p99: nullableNumber,
  p999: nullableNumber,
});

/** The documented schema of `analyze --json`. */
const analysisSchema = v.object({
  format: v.literal("plimsoll-analysis"),
  version: v.literal(1),
  load: number,
  maxLoad: nullableNumber,
  maxLoadWithinTargets: nullableNumber,
  breaksFirst: v.array(v.string()),
  journeys: v.array(
    v.object({
      id: v.string(),
      offeredPerSecond: number,
      completedPerSecond: number,
      errorRate: number,
      latencyMs: percentiles,
      availability: number,
      maxPerSecond: nullableNumber,
      bottleneck: v.nullable(v.string()),
      meetsTargets: v.boolean(),
      paths: v.array(v.object({ nodes: v.array(v.string()), share: number, latencyMs: percentiles })),
      breakdown: v.array(
        v.object({ node: v.string(), visits: number, serviceMs: number, waitMs: nullableNumber, networkMs: number }),
      ),
    }),
  ),
  nodes: v.array(
    v.object({
      id: v.string(),
      arrivalsPerSecond: number,
      utilization: number,
      capacityPerSecond: nullableNumber,
      headroom: nullableNumber,
      queueLength: nullableNumber,
      waitMs: v.object({ mean: nullableNumber, p99: nullableNumber }),
      residenceMs: v.object({ mean: nullableNumber, p99: nullableNumber }),
      rejectedPerSecond: number,
      instancesNeeded: nullableNumber,
      availability: number,
      monthlyCost: nullableNumber,
    }),
  ),
  edges: v.array(v.object({ id: v.string(), callsPerSecond: number, bytesPerSecond: number })),
  risks: v.array(
    v.object({
      rule: v.string(),
      severity: v.picklist(["critical", "high", "medium", "low"]),
      nodes: v.array(v.string()),
      edges: v.array(v.string()),
      title: v.string(),
      evidence: v.record(v.string(), v.union([number, v.string(), v.null()])),
      impact: v.string(),
      detection: v.string(),
      response: v.string(),
      prevention: v.string(),
    }),
  ),
});

describe("analyze", () => {
  test("prints every documented field with the textbook values", () => {
    const { status, stdout } = plimsoll("analyze", "shop.plimsoll.json", "--json", "--check");
    const report = v.parse(analysisSchema, JSON.parse(stdout));
    expect(status).toBe(0);
    const [journey] = report.journeys;
    const api = report.nodes.find(({ id }) => id === "api");
    expect(api?.utilization).toBeCloseTo(0.5, 6);
    expect(journey?.latencyMs.mean).toBeCloseTo(10, 2);
    expect(journey?.latencyMs.p99).toBeCloseTo(Math.log(100) * 10, 1);
    expect(report.maxLoad).toBeCloseTo(2, 3);
    expect(report.breaksFirst).toEqual(["api"]);
    expect(journey?.breakdown.map(({ node }) => node)).toContain("api");
  });

  test("exits with 1 on a missed SLO only if --check is set", () => {
    const checked = plimsoll("analyze", "slow.plimsoll.json", "--check");
    expect(checked.status).toBe(1);
    expect(checked.stdout).toContain("MISSED");
    expect(plimsoll("analyze", "slow.plimsoll.json").status).toBe(0);
  });

  test("--load and --scenario change the load", async () => {
    const { stdout } = await inProcess("analyze", "shop.plimsoll.json", "--json", "--load", "1.5");
    expect(v.parse(analysisSchema, JSON.parse(stdout)).nodes.find(({ id }) => id === "api")?.utilization).toBeCloseTo(
      0.75,
    );
    const rush = await inProcess("analyze", "shop.plimsoll.json", "--json", "--scenario", "rush");
    const report = v.parse(analysisSchema, JSON.parse(rush.stdout));
    expect(report.journeys[0]?.latencyMs.p99).toBeNull();
    expect(report.journeys[0]?.completedPerSecond).toBeCloseTo(200, 3);
  });

  test("lists the assumed values, and the risks that a scenario adds", async () => {
    const file = inFolder("unstated.line.txt");
    writeFileSync(file, "users 100/s -> api");
    expect((await inProcess("analyze", file, "--all")).stdout).toMatch(
      /Measure next: API capacity.*Set capacityPerSecond/,
    );
    expect((await inProcess("analyze", "shop.plimsoll.json", "--all")).stdout).not.toContain("With this scenario");
    const { stdout } = await inProcess("analyze", "shop.plimsoll.json", "--scenario", "rush", "--all");
    expect(stdout).toMatch(
      /With this scenario:\n\d new risks?.*\n\n {2}- New \(\w+\): .*Load [\d.]+×\. Traffic to \S+ changed from 100\sreq\/s to \d+\sreq\/s/,
    );
  });

  test("escapes terminal control characters in a design name", async () => {
    const { stdout } = await inProcess("analyze", "shop.plimsoll.json");
    expect(stdout).toContain("Shop \\u001b[31m\\u009b31m");
    expect(stdout).not.toMatch(/(?![\n\t])\p{Cc}/u);
  });

  test("escapes terminal control characters in a file name in warnings", () => {
    const text = JSON.stringify({ ...shop(50), nodes: [{ id: "user", type: "client" }], edges: [] });
    writeFileSync(inFolder("sh\u009b31mop.json"), text);
    const { status, stderr } = plimsoll("analyze", "sh\u009b31mop.json");
    expect(status).toBe(0);
    expect(stderr).toMatch(/^sh\\u009b31mop\.json:1:\d+: \$\.nodes\[0\]\.type: Interpreted "type" as "kind"$/m);
    expect(stderr).not.toMatch(/(?![\n\t])\p{Cc}/u);
  });
});

describe("invalid input exits with 2 and prints the file, location, and expected value of each error", () => {
  const invalidDesign = `{
  "format": "plimsoll", "version": 1,
  "nodes": [
    { "id": "a", "kind": "servise" },
    { "id": "b", "kind": "service", "settings": { "instances": -1 } }
  ]
}`;

  test("a file with two errors", () => {
    writeFileSync(inFolder("faulty.json"), invalidDesign);
    const { status, stdout, stderr } = plimsoll("analyze", "faulty.json");
    expect(status).toBe(2);
    expect(stdout).toBe("");
    const lines = stderr.trimEnd().split("\n");
    expect(lines).toHaveLength(2);
    expect(lines[0]).toMatch(/^faulty\.json:4:\d+: \$\.nodes\[0\]\.kind: .*servise.*; expected .*service/);
    expect(lines[1]).toMatch(/^faulty\.json:5:\d+: \$\.nodes\[1\]\.settings\.instances: .+; expected .+/);
  });

  test.each([
    ["a missing file", ["analyze", "absent.json"], /^absent\.json: \$: can't read the file \(ENOENT\); expected /],
    [
      "a folder with nothing to import",
      ["analyze", "empty"],
      /^empty: \$: The folder has no file to import; expected /,
    ],
    ["malformed JSON", ["analyze", "broken.json"], /^broken\.json:\d+:\d+: \$.*; expected /],
    ["a load of 0", ["analyze", "shop.plimsoll.json", "--load", "0"], /'0' is invalid.*greater than 0/],
    ["a non-numeric load", ["analyze", "shop.plimsoll.json", "--load", "much"], /'much' is invalid/],
    [
      "an unknown scenario",
      ["analyze", "shop.plimsoll.json", "--scenario", "x"],
      /scenario "x" not found; expected one of rush/,
    ],
    ["an unknown command", ["analyse", "shop.plimsoll.json"], /unknown command 'analyse'/],
    ["an unknown option", ["analyze", "shop.plimsoll.json", "--jsn"], /unknown option '--jsn'/],
    ["an unknown template", ["templates", "nothing"], /^nothing: \$: template not found; expected one of /],
    [
      "an unsupported output extension",
      ["convert", "shop.plimsoll.json", "x.docx"],
      /^x\.docx: \$: .*; expected \.json/,
    ],
    [
      "an unknown theme",
      ["render", "shop.plimsoll.json", "--out", "x.svg", "--theme", "blue"],
      /choices are light, dark/,
    ],
  ])("%s", (_, args, message) => {
    writeFileSync(inFolder("broken.json"), '{ "format": "plimsoll", ');
    mkdirSync(inFolder("empty"), { recursive: true });
    const { status, stdout, stderr } = plimsoll(...args);
    expect(stderr).toMatch(message);
    expect(stderr).not.toMatch(/\n\s+at /);
    expect(stdout).toBe("");
    expect(status).toBe(2);
  });
});

describe("output files", () => {
  test("report overwrites an existing file only with --force", async () => {
    writeFileSync(inFolder("mine.md"), "mine");
    const rejected = plimsoll("report", "shop.plimsoll.json", "--out", "mine.md");
    expect(rejected.status).toBe(2);
    expect(rejected.stderr).toMatch(/^mine\.md: \$: file already exists; expected .*--force/);
    expect(readFileSync(inFolder("mine.md"), "utf8")).toBe("mine");
    expect(existsSync(inFolder("mine.svg"))).toBe(false);
    expect((await inProcess("report", "shop.plimsoll.json", "--out", "mine.md", "--force")).status).toBe(0);
    expect(readFileSync(inFolder("mine.md"), "utf8")).toContain("](mine.svg)");
    expect(readFileSync(inFolder("mine.svg"), "utf8")).toMatch(/^<svg .*prefers-color-scheme:dark/s);
    expect((await inProcess("report", "shop.plimsoll.json", "--out", "other.html", "--paper", "Letter")).status).toBe(
      0,
    );
    expect(readFileSync(inFolder("other.html"), "utf8")).toMatch(/^<!doctype html>.*@page\{size:letter;/s);
    expect(readFileSync(inFolder("mine.md"), "utf8")).toMatch(/\*\*PASS: Handles .* meets (?:all|both|its)/);
  });

  test("convert reads and writes the text syntax, and reports the location of a warning", async () => {
    const lines = "Fans 1k/s -> API x4 -> PostgreSQL\n";
    writeFileSync(inFolder("board.line.txt"), `\ufeff${lines.replace("\n", "\r\n")}`);
    expect((await inProcess("convert", "board.line.txt", "board.json")).status).toBe(0);
    expect(JSON.parse(readFileSync(inFolder("board.json"), "utf8"))).toMatchObject({ name: "board" });
    expect((await inProcess("convert", "board.json", "-", "--to", "txt")).stdout).toContain(
      "API (x4) [guess name: service]",
    );
    writeFileSync(inFolder("chat.json"), (await inProcess("templates", "chat")).stdout);
    expect((await inProcess("convert", "chat.json", "chat.line.txt")).stderr).toContain(
      "leaves out 1 what-if scenario",
    );
    expect((await inProcess("convert", "board.json", "-", "--to", "mmd")).stdout).toContain("n0 --> n1");
    writeFileSync(inFolder("slip.line.txt"), "api ->\npg");
    expect(plimsoll("convert", "slip.line.txt", "-").stderr).toMatch(
      /^slip\.line\.txt:1:5: .*Add a component name after the arrow/,
    );
  });

  test("convert round-trips a design through SVG, with --embed-design", async () => {
    expect((await inProcess("convert", "shop.plimsoll.json", "plain.svg")).status).toBe(0);
    expect(await inProcess("convert", "plain.svg", "again.json")).toMatchObject({
      status: 2,
      stderr: expect.stringContaining("--embed-design"),
    });
    expect((await inProcess("convert", "shop.plimsoll.json", "drawing.svg", "--embed-design")).status).toBe(0);
    expect((await inProcess("convert", "drawing.svg", "again.json")).status).toBe(0);
    const again = readFileSync(inFolder("again.json"), "utf8");
    const withNewIds = JSON.stringify(shop(50)).replace('"id":"e"', '"id":"user-to-api"').replace("rush", "scenario");
    expect(JSON.parse(again)).toEqual(JSON.parse(withNewIds));
    expect((await inProcess("convert", "shop.plimsoll.json", "again.json")).status).toBe(2);
    expect((await inProcess("convert", "again.json", "report.md")).status).toBe(0);
    mkdirSync(inFolder("taken.json"));
    expect((await inProcess("convert", "again.json", "taken.json", "--force")).stderr).toMatch(
      /can't write the file \(EISDIR\)/,
    );
  });
});

describe("Unix conventions", () => {
  const input = JSON.stringify(shop(50));

  test("- means standard input or standard output", async () => {
    expect(run(["analyze", "-", "--json"], { input }).stdout).toBe(
      (await inProcess("analyze", "shop.plimsoll.json", "--json")).stdout,
    );
    expect(JSON.parse(run(["convert", "-", "-"], { input }).stdout)).toEqual(shop(50));
    expect(run(["convert", "-", "-", "--to", "md"], { input }).stdout).toMatch(/\*\*PASS: Handles .* meets /);
    expect(run(["report", "-", "--out", "-"], { input }).stdout).toMatch(/\*\*PASS: Handles .* meets (?:all|its)/);
    expect(run(["render", "-", "--out", "-"], { input }).stdout).toMatch(/^<svg .*<\/svg>\s*$/s);
    const { status, stderr } = run(["analyze", "-"], { input: "{" });
    expect([status, stderr]).toEqual([2, expect.stringMatching(/^-:1:\d: \$.*; expected /)]);
  });

  test("--version prints only the version", () => {
    expect(plimsoll("--version")).toEqual({ status: 0, stdout: `${manifest.version}\n`, stderr: "" });
  });

  test("a command exits silently if the reader closes the pipe", () => {
    const { stdout, stderr } = spawnSync("sh", ["-c", '"$@" | head -n 1', "sh", process.execPath, cliPath, "catalog"], {
      encoding: "utf8",
    });
    expect([stdout.split("\n").length, stderr]).toEqual([2, ""]);
  });

  test("an internal error prints one line and exits with 70, and PLIMSOLL_DEBUG adds the stack trace", () => {
    const NODE_OPTIONS = "--import data:text/javascript,JSON.stringify=()=>{throw(new(TypeError)('boom'))}";
    const crash = run(["analyze", "shop.plimsoll.json", "--json"], { env: { NODE_OPTIONS } });
    expect(crash).toMatchObject({ status: 70, stdout: "" });
    expect(crash.stderr).toMatch(/^Internal error: .*boom.*bug in Plimsoll.*Report it.*PLIMSOLL_DEBUG=1.*\n$/);
    const env = { NODE_OPTIONS, PLIMSOLL_DEBUG: "1" };
    expect(run(["analyze", "shop.plimsoll.json", "--json"], { env }).stderr).toMatch(/boom.*\n {4}at /s);
  });

  test("an interrupted write leaves the existing file unchanged", async () => {
    writeFileSync(inFolder("old.json"), "old");
    writeFileSync(inFolder("long.json"), (await inProcess("templates", "microservices-platform")).stdout);
    // Limits files to 8 blocks, so the OS stops the process in the middle of a longer write.
    const limited = ["-c", 'ulimit -f 8 && exec "$@"', "sh", process.execPath, cliPath];
    const { status } = spawnSync("sh", [...limited, "convert", "long.json", "old.json", "--force"], { cwd: folder });
    expect(status).not.toBe(0);
    expect(readFileSync(inFolder("old.json"), "utf8")).toBe("old");
    expect((await inProcess("convert", "long.json", "old.json", "--force")).status).toBe(0);
    expect(readFileSync(inFolder("old.json")).length).toBeGreaterThan(8192);
  });
});

describe("what-if --first", () => {
  test("analyzes the outages that affect the most requests, and reports how many it skipped", async () => {
    const all = JSON.parse((await inProcess("what-if", "shop.plimsoll.json", "--json")).stdout);
    expect(all.leftOut).toBe(0);
    const scopes = all.consequences.map(({ loss }: { loss: { scope: string } }) => loss.scope);
    expect(scopes).toEqual(["part", "connection", "scenario"]);
    const first = JSON.parse((await inProcess("what-if", "shop.plimsoll.json", "--json", "--first", "2")).stdout);
    expect(first.leftOut).toBe(1);
    expect(first.consequences).toEqual([all.consequences[0], all.consequences[2]]);
    const text = (await inProcess("what-if", "shop.plimsoll.json", "--first", "2")).stdout;
    expect(text).toContain("(1 lower-traffic outage not analyzed)");
    expect((await inProcess("what-if", "shop.plimsoll.json", "--first", "0")).status).toBe(2);
  });
});

describe("templates", () => {
  test("templates prints a file that analyze accepts", async () => {
    const list = JSON.parse((await inProcess("templates", "--json")).stdout);
    expect(list).toMatchObject({ format: "plimsoll-templates", version: 1 });
    const { status, stdout } = await inProcess("templates", list.templates[0].id);
    expect(status).toBe(0);
    writeFileSync(inFolder("template.json"), stdout);
    expect((await inProcess("analyze", "template.json", "--check")).status).toBe(0);
  });
});

test("analyze lists the top three risks, or all of them with --all", async () => {
  const file = inFolder("chain.line.txt");
  writeFileSync(file, `users 100/s -> ${[..."abcdefgh"].map((name) => `${name} service x1`).join(" -> ")}`);
  const { stdout } = await inProcess("analyze", file, "--all");
  expect(stdout).toMatch(/\nSingle points of failure \(8\): .*\n2 risks\..*Hint: Clients have no rate limit/s);
  expect(stdout.match(/service outage fails all requests/g)).toHaveLength(8);
  writeFileSync(file, "users writes 50/s -> alb -> api x1 -> postgres, stripe; api ~> queue -> worker -> sendgrid");
  const many = (await inProcess("analyze", file)).stdout;
  const count = Number(/\n(\d+) risks\./.exec((await inProcess("analyze", file, "--all")).stdout)?.[1]);
  expect(many.match(/^ {2}(high|medium|low): /gm)).toHaveLength(3);
  expect(many).toContain(`Use --all for ${count - 3} more risks`);
});
