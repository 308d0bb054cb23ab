import { expect, test } from "vitest";
import { diagramOf, withDiagramLayout } from "#src/analysis/appearance/views/view-diagram.ts";
import { visibleSubset } from "#src/core/design/views/view.ts";
import { findLayoutErrors } from "#tests/support/io/layout-errors.ts";
import { reportOf, templateDesign } from "#tests/support/io/sample-designs.ts";

test.each(["social-feed", "slow-backend", "microservices-platform", "notifications", "payment-on-ramp"])(
  "each view of %s is a subset with no overlaps",
  async (id) => {
    const design = await templateDesign(id);
    const report = reportOf(design);
    expect([2, 3]).toContain(design.views.size);
    for (const view of design.views.values()) {
      const diagram = diagramOf(design, view);
      expect(diagram.shown?.hidden.size, view.id).toBeGreaterThan(0);
      // Some views store no layout, so that their template fits in a chat message as a link.
      if (view.nodes) expect(withDiagramLayout(design, view, diagram)).toEqual(view);
      expect(findLayoutErrors(visibleSubset(diagram), report, 0.85).errors, view.id).toEqual([]);
    }
  },
);
