import { describe, expect, test } from "vitest";
import { kindDirectory as kinds } from "#library/catalog.ts";
import { shapeTextBox } from "#src/analysis/appearance/marks/box-marks.ts";
import { setDescription } from "#src/analysis/editing/drawing/resize-item.ts";
import { renameNode } from "#src/core/design/commands/node-commands.ts";
import { setStyle } from "#src/core/design/commands/style-commands.ts";
import type { Command, Design, DesignNode } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { centerOf } from "#src/core/design/geometry/box.ts";
import { layoutText, textFonts } from "#src/core/design/geometry/layout-text.ts";
import { indexById } from "#src/core/util/collections.ts";
import { withShapeGrowth } from "./shape-growth.ts";

const position = { x: 40, y: 50 };

function run<Args>(before: Design, command: Command<Args>, args: Args): Design {
  const outcome = command(before, args);
  if (!outcome.ok) throw new Error(outcome.problem.message);
  expect(readDesignFile(printDesignFile(outcome.value), kinds).ok).toBe(true);
  return outcome.value;
}

describe.each(["rectangle", "ellipse", "diamond"] as const)("text in a shape: %s", (shape) => {
  const [id, size] = ["step", { width: 120, height: 120 }];
  const node: DesignNode = { id, kind: "undecided", name: "Manual review", shape, position, size };
  const drawn = { ...emptyDesign(), nodes: indexById([node]) };
  const boxIn = ({ nodes }: Design) => ({ ...position, ...size, ...nodes.get(id)?.position, ...nodes.get(id)?.size });

  test("grows the shape about its center until no word breaks", () => {
    const grown = boxIn(run(drawn, withShapeGrowth(setStyle), { ids: [id], style: { textSize: "large" }, kinds }));
    const { lines } = layoutText("Manual review", textFonts.large, shapeTextBox(node, grown).width);
    expect(lines.map(({ runs }) => runs[0]?.text)).toEqual(["Manual", "review"]);
    expect(centerOf(grown)).toEqual(centerOf(boxIn(drawn)));
    expect(grown.height).toBe(grown.width);
  });

  test("grows the shape only if a new name or description needs it", () => {
    const rename = (name: string) => boxIn(run(drawn, withShapeGrowth(renameNode), { id, name }));
    expect(rename("OK")).toEqual(boxIn(drawn));
    expect(rename("Internationalizationists").width).toBeGreaterThan(140);
    expect(boxIn(run(drawn, setDescription, { id, text: "a\n".repeat(12) })).height).toBeGreaterThan(12 * 17);
  });
});
