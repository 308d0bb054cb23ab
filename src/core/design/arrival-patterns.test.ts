import { describe, expect, test } from "vitest";
import { testKinds } from "#tests/support/design/sample-designs.ts";
import { addJourney, updateJourney } from "./commands/journey-commands.ts";
import type { Arrivals } from "./document.ts";
import { printDesignFile } from "./file/print-design-file.ts";
import { readDesignFile } from "./file/read-design-file.ts";

function file(fields: object): string {
  return JSON.stringify({
    format: "plimsoll",
    version: 1,
    journeys: [{ id: "j", source: "web", ...fields }],
    nodes: [{ id: "web", kind: "client" }],
  });
}

const bursty = { pattern: "bursty", burstFactor: 5, burstShare: 0.2, meanBurstMs: 100 } as const;
const daily = { pattern: "daily", peakFactor: 1.5, periodMs: 86_400_000 } as const;
const trace = { pattern: "trace", timesMs: [0, 0, 2.5, 9], periodMs: 10 } as const;

describe("arrival patterns", () => {
  test.each<Arrivals>([{ pattern: "poisson" }, { pattern: "deterministic" }, bursty, daily, trace])(
    "$pattern survives a file round trip and is accepted by commands",
    (arrivals) => {
      const read = readDesignFile(file({ arrivals }), testKinds);
      if (!read.ok) throw new Error(JSON.stringify(read.problem));
      expect(read.value.journeys.get("j")).toEqual({ id: "j", source: "web", arrivals });
      expect(readDesignFile(printDesignFile(read.value), testKinds)).toEqual(read);
      const plain = readDesignFile(file({}), testKinds);
      if (!plain.ok) throw new Error(JSON.stringify(plain.problem));
      const journey = { id: "j", source: "web", arrivals };
      expect(updateJourney(plain.value, { journey })).toEqual({ ok: true, value: read.value });
      expect(addJourney(plain.value, { journey: { ...journey, id: "k" } })).toMatchObject({ ok: true });
    },
  );

  test.each<readonly [fields: object, path: string, code: string]>([
    [{ arrivals: { pattern: "regular" } }, "pattern", "bad-value"],
    [{ arrivals: {} }, "pattern", "shape"],
    [{ arrivals: "poisson" }, "", "shape"],
    [{ arrivals: { pattern: "poisson", burstFactor: 2 } }, "burstFactor", "unknown-key"],
    [{ arrivals: { pattern: "bursty", burstFactor: 2, burstShare: 0.1 } }, "meanBurstMs", "shape"],
    [{ arrivals: { ...bursty, burstFactor: 1 } }, "burstFactor", "bad-value"],
    [{ arrivals: { ...bursty, burstFactor: 5.1 } }, "burstFactor", "bad-value"],
    [{ arrivals: { ...bursty, burstShare: 1 } }, "burstShare", "bad-value"],
    [{ arrivals: { ...daily, peakFactor: 2.1 } }, "peakFactor", "bad-value"],
    [{ arrivals: { ...daily, periodMs: 0 } }, "periodMs", "bad-value"],
    [{ arrivals: { ...trace, timesMs: [] } }, "timesMs", "bad-value"],
    [{ arrivals: { ...trace, timesMs: [3, 2] } }, "timesMs[1]", "bad-value"],
    [{ arrivals: { ...trace, timesMs: [3, 10] } }, "timesMs[1]", "bad-value"],
    [{ arrivals: { ...trace, timesMs: new Array<number>(100_001).fill(1) } }, "timesMs", "too-large"],
  ])("rejects %o with exactly one error", (fields, path, code) => {
    const read = readDesignFile(file(fields), testKinds);
    if (read.ok) throw new Error("Expected the file to be rejected");
    const expectedPath = path === "" ? "$.journeys[0].arrivals" : `$.journeys[0].arrivals.${path}`;
    expect(read.problem.map((problem) => [problem.path, problem.code])).toEqual([[expectedPath, code]]);
  });

  test("rejects a pattern with closed-loop users, or a rate with a trace, in files and commands", () => {
    const plain = readDesignFile(file({}), testKinds);
    if (!plain.ok) throw new Error(JSON.stringify(plain.problem));
    for (const [fields, path] of [
      [{ users: 3, arrivals: { pattern: "deterministic" } }, "$.journeys[0].arrivals"],
      [{ ratePerSecond: 3, arrivals: trace }, "$.journeys[0].ratePerSecond"],
    ] as const) {
      expect(readDesignFile(file(fields), testKinds)).toMatchObject({
        ok: false,
        problem: [{ code: "not-allowed", path }],
      });
      const journey = { id: "j", source: "web", ...fields };
      expect(updateJourney(plain.value, { journey })).toMatchObject({
        ok: false,
        problem: { code: "not-allowed", path },
      });
    }
  });

  test("reads a trace of 100,000 timestamps", () => {
    const timesMs = Array.from({ length: 100_000 }, (_, index) => index);
    expect(
      readDesignFile(file({ arrivals: { pattern: "trace", timesMs, periodMs: 100_000 } }), testKinds),
    ).toMatchObject({
      ok: true,
    });
  });
});
