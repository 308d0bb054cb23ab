import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { runCli } from "#tests/support/run-cli.ts";

test("numbers prints estimates from the requirements if the design has no components", () => {
  const folder = mkdtempSync(join(tmpdir(), "plimsoll-numbers-"));
  try {
    const requirements = { dailyActiveUsers: 1_000_000, requestsPerUserPerDay: 5 };
    writeFileSync(join(folder, "new.json"), JSON.stringify({ format: "plimsoll", version: 1, requirements }));
    const run = (...args: readonly string[]) => runCli(["numbers", "new.json", ...args], { cwd: folder });
    const text = run();
    expect(text.status).toBe(0);
    expect(text.stdout).toMatch(/Average rate +57\.9\/s/u);
    expect(text.stdout).toContain("Set the records per day");
    const { groups } = JSON.parse(run("--json").stdout);
    expect(groups[0].rows[1]).toMatchObject({ id: "peak-rate", unit: "per second", drawn: null });
    expect(groups[0].rows[1].value).toBeCloseTo(173.61, 2);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
});
