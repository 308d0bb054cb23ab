import type { Annotation, Design, DesignEdge, DesignNode } from "../document.ts";
import { checkAnnotation } from "../file/check-annotations.ts";
import { checkId } from "../file/check-id.ts";
import { checkEdgeSettings, checkKind } from "../file/check-references.ts";
import type { KindDirectory } from "../kind-directory.ts";
import { checkContainer } from "./command-result.ts";
import type { RecordCheck } from "./edit-record.ts";

// The reference checks of each table, for the commands that add or replace a whole record.

export function nodeCheck(design: Design, kinds: KindDirectory): RecordCheck<DesignNode> {
  return (node, errors) => {
    checkKind(node, kinds, errors);
    checkContainer(design, node.fields.parent, kinds, [...node.path, "parent"], errors);
  };
}

export function edgeCheck({ nodes, journeys }: Design): RecordCheck<DesignEdge> {
  return (edge, errors) => {
    for (const end of ["source", "target"] as const)
      checkId(edge.fields[end], [...edge.path, end], nodes, "node", errors);
    checkEdgeSettings(edge, nodes, journeys, errors);
  };
}

export function annotationCheck(design: Design, kinds: KindDirectory): RecordCheck<Annotation> {
  return (annotation, errors) => {
    checkContainer(design, annotation.fields.parent, kinds, [...annotation.path, "parent"], errors);
    checkAnnotation(annotation, design.nodes, design.annotations, errors);
  };
}
