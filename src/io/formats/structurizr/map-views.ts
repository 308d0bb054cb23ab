import { toIdSlug } from "#src/core/design/ids.ts";
import { toLabel } from "../../import/build-nodes.ts";
import type { ImportedView } from "../../import/imported-graph.ts";
import type { Chart } from "../chart/chart.ts";
import { createUniqueNamer } from "../export-outline.ts";
import { isExport } from "./describe-elements.ts";
import { isWithin, lineage, type Workspace } from "./workspace.ts";

/**
 * Maps the workspace's views onto one page. An element that the page doesn't have becomes the component around it, or
 * its instances. A system that the page opens becomes a collapsed group.
 */
export function mapViews(workspace: Workspace, { nodes }: Chart): readonly ImportedView[] {
  const cards = workspace.elements.filter(({ key }) => nodes.get(key)?.isGroup === false);
  const isDeployment = cards.some((card) => card.environment);
  const makeUnique = createUniqueNamer("-");
  // This only bounds the work. `mergeViews` applies and reports the design's lower limit.
  return workspace.views.slice(0, 1000).flatMap(({ members, ...view }) => {
    const around = new Set([...members].flatMap((each) => lineage(isDeployment ? each : (each.instanceOf ?? each))));
    const shown = cards.filter((card) => {
      const element = card.instanceOf ?? card;
      return members.has(card) || around.has(element) || isWithin(element, members);
    });
    const collapsed = Array.from(members, ({ key }) => key).filter((key) => nodes.get(key)?.isGroup);
    // Every export has these two views, which stand for the main diagram.
    const isMain = isExport(workspace)
      ? /^(?:Containers|Deployment)$/.test(view.key)
      : shown.length === cards.length && collapsed.length === 0;
    if (isMain) return [];
    const id = makeUnique(toIdSlug(view.key), "id");
    return { id, name: toLabel(makeUnique(view.name)), members: shown.map(({ key }) => key), collapsed };
  });
}
