import type { Annotation, Design, DesignEdge, DesignNode, Journey } from "#src/core/design/document.ts";
import { allAnnotations } from "#src/core/design/views/view.ts";

type Field = keyof DesignNode | keyof DesignEdge | keyof Journey;
type Count = (design: Design) => number;

function countFields(...fields: readonly Field[]): Count {
  return ({ nodes, edges, journeys }) => {
    const records = [...nodes.values(), ...edges.values(), ...journeys.values()];
    return records.flatMap((record) => fields.filter((field) => field in record)).length;
  };
}

function countAnnotations(...types: readonly Annotation["type"][]): Count {
  return (design) => allAnnotations(design).filter(({ type }) => types.includes(type)).length;
}

/** Counts are compared, because a renamed component has another ID in the file. */
const countsByLabel: Readonly<Record<string, Count>> = {
  notes: countAnnotations("note", "text"),
  descriptions: countFields("description"),
  links: countFields("link"),
  "saved scenarios": ({ scenarios }) => scenarios.size,
  styles: countFields(
    "highlight",
    "color",
    "textSize",
    "align",
    "line",
    "dash",
    "weight",
    "heads",
    "shape",
    "outline",
    "fontSize",
    "icon",
    "cardStyle",
  ),
  "step numbers": countFields("steps"),
  drawings: countAnnotations("freehand", "arrow", "frame"),
  images: countAnnotations("image"),
  rationales: countFields("reason"),
  measurements: countFields("measurements"),
  "uncertainty ranges": countFields("ranges"),
  "failure responses": countFields("failureAnswers"),
  decisions: ({ decisions }) => decisions.size,
  entities: ({ entities }) => entities.size,
  endpoints: ({ endpoints }) => endpoints.size,
  views: ({ views }) => views.size,
  "review details": ({ about = {} }) => Object.keys(about).length,
};

/** Names what a design has beyond `fromFile`, which is the design that its text opens as in another browser. */
export function listBrowserOnly(design: Design, fromFile: Design): readonly string[] {
  const missing = Object.entries(countsByLabel).filter(([, count]) => count(design) > count(fromFile));
  const labels = missing.map(([label]) => label);
  if (design.name !== fromFile.name) labels.push("design name");
  if (design.nodes.size > 0) labels.push("layout");
  return labels;
}
