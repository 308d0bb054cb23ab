import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { indexById } from "#src/core/util/collections.ts";
import type { QuestionSpec } from "./question.ts";

export function specToDesign({ requirements = {}, nodes, journeys }: QuestionSpec, title: string): Design {
  return { ...emptyDesign(title), requirements, nodes: indexById(nodes), journeys: indexById(journeys) };
}
