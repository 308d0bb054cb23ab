import { expect, it } from "vitest";
import { solveMPHc } from "#src/core/engine/queueing/numerical/m-ph-c.ts";
import { erlangPhases } from "#src/core/engine/queueing/numerical/phase-type.ts";
import table from "../models/tables/mgc.json" with { type: "json" };
import { sampleOf } from "../support/sample-size.ts";

// Ten servers with four service stages have 286 states per queue length, so a case takes seconds. The app never solves
// this interactively.
const rows = table.rows.filter(({ G, c }) => G === "E4" && c === 10);

it.each(sampleOf(rows, rows.length))("M/E4/10 at ρ = $rho", ({ c, rho, Wq }) => {
  expect(Math.abs(solveMPHc(c, rho, erlangPhases(4)).meanWait / Wq - 1)).toBeLessThan(1e-9);
});
