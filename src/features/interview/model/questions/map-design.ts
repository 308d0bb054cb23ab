import type { Design, DesignNode, Journey } from "#src/core/design/document.ts";
import { mapValues } from "#src/core/util/collections.ts";

export function mapNodes(design: Design, change: (node: DesignNode) => DesignNode): Design {
  return { ...design, nodes: mapValues(design.nodes, change) };
}

export function mapJourneys(design: Design, change: (journey: Journey) => Journey): Design {
  return { ...design, journeys: mapValues(design.journeys, change) };
}
