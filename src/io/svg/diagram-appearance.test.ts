import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { reportOf } from "#tests/support/io/sample-designs.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { renderSvg } from "./render-svg.ts";

const shop = sketchFrom(`users -> api -> orders db (8 shards) -> kafka -> indexer -> order search
orders db holds Order by user_id
order search holds Order
journey Checkout: writes Order 100/s { users -> api }`);

test.each([false, true])(
  "draws a store's entities, and their staleness only with metrics (column: %s)",
  (fitsColumn) => {
    const draw = (isSketch: boolean): string =>
      renderSvg(shop, catalog, reportOf(shop), { theme: "light", isSketch, fitsColumn });
    const [sketch, analyzed] = [draw(true), draw(false)];
    for (const text of ["Order, by user_id", "8 shards"]) expect(sketch).toContain(`>${text}<`);
    expect(sketch).toContain(">Order<");
    expect(analyzed).toContain(">Order, by user_id<");
    expect(analyzed).toMatch(/>Order · about 1\ss behind</);
  },
);
