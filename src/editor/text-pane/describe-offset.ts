import type { EditorState } from "@codemirror/state";
import { catalog } from "#library/catalog.ts";
import { cardAppearance, formatCardMetric } from "#src/analysis/appearance/card-appearance.ts";
import { designFactsOf } from "#src/analysis/appearance/card-facts.ts";
import { recordName } from "#src/core/design/names.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import type { SessionState } from "#src/editor/session/session.ts";
import { isAt, textViewField } from "./text-view-field.ts";

/** Returns the problems at an offset, and the rate and utilization of the component there, one per line. */
export function describeOffset(session: SessionState, state: EditorState, offset: number): string {
  const { items, problems } = state.field(textViewField);
  const metrics = items.filter(isAt(offset)).flatMap(({ id }) => describeLoad(session, id));
  return [...metrics, ...problems.filter(isAt(offset)).map(({ text }) => text)].join("\n");
}

function describeLoad(session: SessionState, id: string): readonly string[] {
  const { design, nodeMetrics } = session;
  const node = design.nodes.get(id);
  const kind = node && catalog.get(node.kind);
  if (!kind) return [];
  if (!shouldShowMetrics(session)) return [`${recordName(node)}: ${kind.title}`];
  const card = cardAppearance(node, kind, { facts: designFactsOf(design, catalog, id), metrics: nodeMetrics.get(id) });
  const numbers = [card.throughput, card.status].flatMap((metric) => (metric ? formatCardMetric(metric) : []));
  return [`${recordName(node)}: ${numbers.join(", ") || card.caption}`];
}
