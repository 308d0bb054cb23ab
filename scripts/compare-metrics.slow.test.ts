import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { diffJson, formatDifferences } from "./lib/json-diff.mjs";
import { root } from "./lib/processes.mjs";

describe("report diffs", () => {
  const report = {
    load: 1,
    nodes: [
      { id: "api", waitMs: 0.1 + 0.2 },
      { id: "store", waitMs: 4 },
    ],
  };

  it("are empty if the reports are equal", () => {
    expect(diffJson(report, structuredClone(report))).toEqual([]);
  });

  it("name the component and detect a change in the last digit", () => {
    const changed = { ...report, nodes: [{ id: "api", waitMs: 0.3 }, report.nodes[1]] };
    expect(diffJson(report, changed)).toEqual([{ path: "nodes[api].waitMs", before: 0.30000000000000004, after: 0.3 }]);
  });

  it("report an inserted component without reporting the ones after it", () => {
    const added = { id: "cache", waitMs: 1 };
    expect(diffJson(report, { ...report, nodes: [added, ...report.nodes] })).toEqual([
      { path: "nodes[cache]", before: undefined, after: added },
    ]);
  });

  it("detect a reordering, a removed field, and a number that became null", () => {
    expect(diffJson(report, { ...report, nodes: report.nodes.toReversed() })).toHaveLength(1);
    expect(diffJson(report, { nodes: report.nodes })).toEqual([{ path: "load", before: 1, after: undefined }]);
    expect(diffJson({ rates: [1, 2] }, { rates: [1, null] })).toEqual([{ path: "rates[1]", before: 2, after: null }]);
  });

  it("are grouped by report field", () => {
    const differences = [
      { path: "1×.nodes[api].waitMs", before: 4, after: 5 },
      { path: "1×.nodes[store].waitMs", before: 1, after: 1.1 },
    ];
    const byTemplate = new Map([
      ["chat", differences],
      ["feed", differences.slice(1)],
    ]);
    expect(formatDifferences(byTemplate, { isBrief: true })).toEqual([
      "nodes[].waitMs: 3 in 2 templates, by at most 20%",
    ]);
    expect(formatDifferences(byTemplate)).toContain("  feed 1×.nodes[store].waitMs: 1 → 1.1");
  });
});

describe("compare-metrics", () => {
  const sourceFile = "src/core/util/time-units.ts";
  let checkout = "";
  let temporary = "";

  beforeAll(() => {
    checkout = mkdtempSync(join(tmpdir(), "plimsoll-history-"));
    for (const path of ["package.json", "package-lock.json", "src", "component-library", "scripts"])
      cpSync(join(root, path), join(checkout, path), { recursive: true });
    symlinkSync(join(root, "node_modules"), join(checkout, "node_modules"), "junction");
    writeFileSync(join(checkout, ".gitignore"), "node_modules\n");
    const author = ["-c", "user.name=test", "-c", "user.email=test@localhost"];
    for (const args of [
      ["init", "-q"],
      ["add", "."],
      [...author, "commit", "-q", "--no-gpg-sign", "-m", "Initial commit"],
    ])
      execFileSync("git", args, { cwd: checkout });
    temporary = join(checkout, "temporary");
    mkdirSync(temporary);
  });

  afterAll(() => rmSync(checkout, { recursive: true, force: true }));

  it("lists the metrics that a change affects, and removes its temporary files", { timeout: 120_000 }, () => {
    const text = readFileSync(join(checkout, sourceFile), "utf8");
    const changed = text.replace("const hoursPerYear = 8766;", "const hoursPerYear = 8760;");
    expect(changed).not.toBe(text);
    writeFileSync(join(checkout, sourceFile), changed);
    const { stdout, stderr, status } = spawnSync(
      process.execPath,
      ["scripts/compare-metrics.mjs", "HEAD", "--brief", "--template", "primary-replicas"],
      { cwd: checkout, encoding: "utf8", env: { ...process.env, TMPDIR: temporary, TEMP: temporary, TMP: temporary } },
    );
    expect(stderr).toBe("");
    expect(stdout).toMatch(/^\d+ metrics of primary-replicas differ from HEAD:$/m);
    expect(stdout).toMatch(/^outages\.downtimeMinutesPerYear: 2 in 1 template, by at most 0\.068%$/m);
    expect(stdout).not.toContain("waitMs");
    expect(status).toBe(1);
    expect(readdirSync(temporary)).toEqual([]);
  });
});
