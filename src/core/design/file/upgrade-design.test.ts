import { readdirSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { currentVersion } from "../design-schema.ts";
import { type UpgradeChain, upgradeSteps, upgradeToCurrent } from "./upgrade-design.ts";

const storedDesigns = new URL("../../../../tests/stored-designs/", import.meta.url);

describe("file version upgrades", () => {
  test("has one step for each older version, in order", () => {
    expect(upgradeSteps.map((step) => step.from)).toEqual(
      Array.from({ length: currentVersion - 1 }, (_, index) => index + 1),
    );
  });

  test("has a stored design for every released version, so that every step is tested", () => {
    const files = readdirSync(storedDesigns).filter((name) => name.endsWith(".plimsoll.json"));
    const versions = new Set(files.map((name) => Number(/^v(\d+)-/.exec(name)?.[1])));
    expect([...versions].sort((a, b) => a - b)).toEqual(
      Array.from({ length: currentVersion }, (_, index) => index + 1),
    );
  });

  const threeVersionChain: UpgradeChain = {
    current: 3,
    steps: [
      { from: 1, upgrade: ({ title, ...file }) => ({ ...file, name: title }) },
      { from: 2, upgrade: (file) => ({ ...file, trail: `${file["trail"] ?? ""}2` }) },
    ],
  };

  test.each([
    [1, { format: "plimsoll", version: 1, title: "A" }, { format: "plimsoll", version: 3, name: "A", trail: "2" }],
    [2, { format: "plimsoll", version: 2, title: "A" }, { format: "plimsoll", version: 3, title: "A", trail: "2" }],
    [3, { format: "plimsoll", version: 3, title: "A" }, { format: "plimsoll", version: 3, title: "A" }],
  ])("applies the remaining steps to a version %d file without mutating it", (_version, file, expected) => {
    const before = structuredClone(file);
    expect(upgradeToCurrent(file, threeVersionChain)).toEqual({ ok: true, value: expected });
    expect(file).toEqual(before);
  });

  test("rejects a file from a newer release", () => {
    expect(upgradeToCurrent({ format: "plimsoll", version: 4 }, threeVersionChain)).toMatchObject({
      ok: false,
      problem: { code: "unsupported-version", path: ["version"] },
    });
  });
});
