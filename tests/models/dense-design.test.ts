import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { bundleForNode } from "../../scripts/lib/bundle.mjs";

const parts = 100;
const connections = 1000;
const layers = 4;

/** A client before services in four layers, each of which calls a tenth of those in later layers in a fifth of its requests. */
function denseDesign(): string {
  const services = parts - 1;
  const layerOf = (place: number) => Math.floor((place * layers) / services);
  const places = Array.from({ length: services }, (_, place) => place);
  const pairs = places.flatMap((from) =>
    places.filter((to) => layerOf(to) > layerOf(from)).map((to) => [`s${from}`, `s${to}`] as const),
  );
  const called = Array.from({ length: connections - 1 }, (_, index) => {
    const [source, target] = pairs[Math.floor((index * pairs.length) / (connections - 1))] ?? [];
    return { id: `e${index}`, source, target, settings: { calls: 0.2 } };
  });
  return JSON.stringify({
    format: "plimsoll",
    version: 1,
    journeys: [{ id: "journey", source: "client", ratePerSecond: 10 }],
    nodes: [{ id: "client", kind: "client" }, ...places.map((place) => ({ id: `s${place}`, kind: "service" }))],
    edges: [{ id: "first", source: "client", target: "s0" }, ...called],
  });
}

/**
 * The most memory that a process had, numbers outside the heap of scripts included, which its own limit does not count. Where
 * there is no /proc, it begins with the memory of the process that started it.
 */
const tellMemory = `data:text/javascript,import { existsSync, readFileSync } from "node:fs";
const file = "/proc/self/status";
const most = () => existsSync(file) ? /VmHWM:\\s*(\\d+)/.exec(readFileSync(file, "utf8"))[1] : process.resourceUsage().maxRSS;
process.on("exit", () => console.error(most()))`;
/** About 300 are used, 500 when nothing old is given up, and 715 when every law in between is kept as well. */
const mostMegabytes = 400;
/** Garbage is collected by what was allocated alone: other programs and their load change nothing. */
const steadyMemory = ["--single-threaded-gc", "--predictable-gc-schedule", "--max-old-space-size=500"];

test("a hundred parts with a thousand connections are solved without keeping every law in between", {
  timeout: 180_000,
}, async () => {
  const program = await bundleForNode("src/cli/main.ts");
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [...steadyMemory, "--import", tellMemory, program, "analyze", "-", "--json"],
    { input: denseDesign(), encoding: "utf8", maxBuffer: 64 * 1024 * 1024 },
  );
  expect(status, stderr).toBe(0);
  const { journeys, nodes } = JSON.parse(stdout);
  expect(nodes).toHaveLength(parts);
  const [{ completedPerSecond, latencyMs }] = journeys;
  expect(completedPerSecond).toBeCloseTo(10, 1);
  expect(latencyMs.p50).toBeGreaterThan(0);
  expect(latencyMs.p99).toBeGreaterThan(latencyMs.p50);
  expect(Number(stderr.trim().split("\n").at(-1)) / 1000).toBeLessThan(mostMegabytes);
});
