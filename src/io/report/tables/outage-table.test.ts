import { expect, test } from "vitest";
import { whatIf } from "#src/analysis/what-if/what-if.ts";

import { sketchFrom } from "#tests/support/sketches.ts";
import { solve } from "#tests/support/solved-state.ts";
import { sortByImpact } from "./outage-table.ts";

test.each(["part", "connection"])("ranks many errors above the outage of a rare journey (%s)", (scope) => {
  const { analysis, catalog } = solve(
    sketchFrom("users 400/s -> api x3 -> mysql: 50%\nadmins 1/day -> billing service x1"),
  );
  const result = whatIf(analysis, catalog, { load: 1 });
  const rows = result.consequences.filter(({ loss }) => loss.scope === scope && /mysql|billing/.test(loss.target));
  expect(sortByImpact(rows).map(({ verdict }) => verdict)).toEqual(["degraded", "lost"]);
});
