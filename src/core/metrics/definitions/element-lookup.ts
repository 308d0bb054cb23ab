import { replicationEdge } from "#src/core/compile/resolve/replica-sets.ts";
import type { ComponentKind } from "#src/core/component-api/kind.ts";
import type { DesignEdge, DesignNode, Journey } from "#src/core/design/document.ts";
import { connectionName, nodeName } from "#src/core/design/names.ts";
import { isDerivedId, ownerId } from "#src/core/design/replica-set-id.ts";
import type { EdgeReport, JourneyReport, NodeReport } from "#src/core/results/analysis-report.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { settingAssumptions } from "./assumptions.ts";
import type { Explanation, ExplanationContext } from "./explanation.ts";

export interface ReportedNode {
  readonly node: DesignNode;
  readonly kind: ComponentKind;
  readonly report: NodeReport;
  readonly name: string;
  readonly assume: (settings: readonly string[]) => Explanation["assumptions"];
}

export function findReportedNode({ design, report, catalog }: ExplanationContext, id: string): ReportedNode | null {
  const node = design.nodes.get(ownerId(id));
  const kind = node === undefined ? undefined : catalog.get(node.kind);
  const found = itemById(report.nodes, id);
  if (node === undefined || kind === undefined || found === undefined) return null;
  const assume = (settings: readonly string[]) => settingAssumptions(node, kind, settings, report);
  return { node, kind, report: found, name: nodeName(design, id), assume };
}

export function nodeAssumptions(
  { design, catalog, report }: ExplanationContext,
  id: string,
  settings: readonly string[],
) {
  const node = design.nodes.get(ownerId(id));
  const kind = node === undefined ? undefined : catalog.get(node.kind);
  return node === undefined || kind === undefined ? [] : settingAssumptions(node, kind, settings, report);
}

export interface ReportedEdge {
  readonly edge: DesignEdge;
  readonly report: EdgeReport;
  readonly name: string;
}

export function findReportedEdge(context: ExplanationContext, id: string): ReportedEdge | null {
  const edge = isDerivedId(id) ? replicationEdge(ownerId(id)) : context.design.edges.get(id);
  const report = itemById(context.report.edges, id);
  if (edge === undefined || report === undefined) return null;
  return { edge, report, name: connectionName(context.design, edge) };
}

interface ReportedJourney {
  readonly journey: Journey;
  readonly report: JourneyReport;
  readonly name: string;
}

export function findReportedJourney({ design, report }: ExplanationContext, id: string): ReportedJourney | null {
  const journey = design.journeys.get(id);
  const found = itemById(report.journeys, id);
  return journey === undefined || found === undefined ? null : { journey, report: found, name: journey.name ?? id };
}
