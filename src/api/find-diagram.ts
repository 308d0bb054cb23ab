import { journeySubject, neighborsSubject } from "#src/analysis/appearance/views/create-view.ts";
import { diagramOf, isGroup } from "#src/analysis/appearance/views/view-diagram.ts";
import type { Design } from "#src/core/design/document.ts";
import { mainViewName, visibleSubset } from "#src/core/design/views/view.ts";
import { throwInvalidValue } from "./design-error.ts";
import { findByName, namedItems, namedJourneys } from "./find-by-name.ts";

export function findViewDiagram(design: Design, text: unknown): Design {
  if (text === undefined) return design;
  const all = [{ id: mainViewName, name: mainViewName }, ...namedItems(design.views, "view")];
  return diagramOf(design, design.views.get(findByName("view", text, all, "a view").id));
}

/** Shows a component's neighbors or a journey as an unsaved view. The prefixes "component:" and "journey:" settle a tie. */
export function findFocusDiagram(design: Design, text: unknown): Design {
  const all = [...namedJourneys(design), ...namedItems(design.nodes, "component")];
  const { id, key, name, label = name } = findByName("focus", text, all, "a component or journey");
  const subject = key.startsWith("journey:") ? journeySubject(design, id) : neighborsSubject(design, [id]);
  const diagram = diagramOf(design, { ...subject, id, name: `Focus: ${label}` });
  if ([...visibleSubset(diagram).nodes.values()].every(isGroup))
    throwInvalidValue("focus", "has no components", "a component, a journey, or a group with members");
  return diagram;
}
