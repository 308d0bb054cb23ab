import { edgeName } from "#src/analysis/what-if/format-effect.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";

export const targetName = (design: Design, id: string): string =>
  design.edges.has(id) ? `The connection from ${edgeName(design, id)}` : nodeName(design, id);
