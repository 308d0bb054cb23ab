import { mapRecords, omit } from "#src/core/design/commands/command-result.ts";
import { retainItems } from "#src/core/design/commands/reparent-item.ts";
import type { Annotation, Decision, Design, DesignNode, Journey } from "#src/core/design/document.ts";
import { layoutOf, withViewFields } from "#src/core/design/prune-views.ts";
import { isShapeAnnotation } from "#src/core/design/style/shape-annotations.ts";
import { idsOf, indexById } from "#src/core/util/collections.ts";

/** Removes notes, canvas text, images, descriptions, and rationale. Metrics and risks don't change. */
export function withoutNotes(design: Design): Design {
  const views = mapRecords(design.views, (view) => {
    const annotations = withoutCanvasNotes(layoutOf(design, view));
    return withViewFields(view, { annotations: [...annotations.values()] });
  });
  return {
    ...omit(design, "about"),
    nodes: mapRecords(design.nodes, (node) => withoutMeasurementSources(withoutProse(node))),
    journeys: mapRecords(design.journeys, withoutMeasurementSources),
    annotations: withoutCanvasNotes(design),
    views,
    decisions: indexById([...design.decisions.values()].flatMap(toAcceptedRisk)),
    endpoints: mapRecords(design.endpoints, (endpoint) => omit(endpoint, "summary")),
  };
}

/** Risk rules and inference ask whether a component has a reason, so a stand-in takes its place. */
const omittedReason = "Not included in the link.";

function withoutProse(node: DesignNode): DesignNode {
  const { description: _description, failureAnswers: _answers, image: _image, ...rest } = node;
  return rest.reason?.trim() ? { ...rest, reason: omittedReason } : rest;
}

function withoutMeasurementSources<Item extends DesignNode | Journey>(item: Item): Item {
  if (item.measurements === undefined) return item;
  return { ...item, measurements: item.measurements.map((measurement) => omit(measurement, "source")) };
}

/** An accepted risk stays accepted, without its reason. */
function toAcceptedRisk({ id, accepts }: Decision): readonly Decision[] {
  return accepts === undefined ? [] : [{ id, accepts }];
}

/** A shape is a part of the diagram, and a live table only repeats the design. */
function isNote(annotation: Annotation): boolean {
  const { type, shows, image } = annotation;
  if (type === "note" || type === "image" || image !== undefined) return true;
  return type === "text" && shows === undefined && !isShapeAnnotation(annotation);
}

/** Also removes the arrows that are attached to a note. */
function withoutCanvasNotes(diagram: Design): Design["annotations"] {
  const annotations = [...diagram.annotations.values()];
  const notes = new Set(idsOf(annotations.filter(isNote)));
  const arrows = annotations.filter(({ ends = [] }) => ends.some((end) => "at" in end && notes.has(end.at)));
  const removed = new Set([...notes, ...idsOf(arrows)]);
  return retainItems(diagram, (id) => !removed.has(id)).annotations;
}
