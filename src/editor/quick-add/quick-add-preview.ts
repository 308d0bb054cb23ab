import { kindDirectory, kindTitle } from "#library/catalog.ts";
import { diagramOf, withDiagramLayout } from "#src/analysis/appearance/views/view-diagram.ts";
import { withMembers } from "#src/analysis/appearance/views/view-members.ts";
import { finishEdit } from "#src/analysis/editing/journeys/finish-edit.ts";
import { upsertRecords } from "#src/core/design/commands/upsert-records.ts";
import type { Design } from "#src/core/design/document.ts";
import { isGuessed } from "#src/core/design/guesses.ts";
import { nodeNames } from "#src/core/design/names.ts";
import type { PlacementArea } from "#src/core/design/place-new-nodes.ts";
import { joinNonEmpty, unique } from "#src/core/util/collections.ts";
import { summarizeNames } from "#src/core/util/group-similar-rows.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { parseTextSyntax } from "#src/io/text-syntax/parse-text-syntax.ts";
import type { ParsedText } from "#src/io/text-syntax/parsed-text.ts";
import { type PlanContext, planText, type TextPlan } from "#src/io/text-syntax/plan-text.ts";

/** The result that the quick add text would produce. */
export interface QuickAddPreview {
  readonly parsed: ParsedText;
  readonly plan: TextPlan;
  /** The design that the plan applies to. In a view, it also shows the hidden components that the text names. */
  readonly base: Design;
  /** The design after the text is applied and traffic is inferred. */
  readonly after: Design;
}

/** Returns null if the text is blank. */
export function previewQuickAdd(
  text: string,
  diagram: Design,
  selected: ReadonlySet<string>,
  area: PlacementArea | undefined,
  parse: typeof parseTextSyntax = parseTextSyntax,
): QuickAddPreview | null {
  if (text.trim() === "") return null;
  const parsed = parse(text, diagram);
  const { base, plan: ownPlan } = planInView(parsed, { ...area, design: diagram, selected });
  const proposals = (parsed.proposals ?? []).map(({ name }) => `Proposal “${name}”`);
  const plan = { ...ownPlan, summary: joinNonEmpty([...proposals, ownPlan.summary], ". ") };
  const result = upsertRecords(base, { records: plan.drawn, kinds: kindDirectory });
  if (!result.ok || plan.isEmpty) return { parsed, base, plan, after: base };
  const after = finishEdit(base, result.value);
  const guesses = describeGuesses(base, after);
  const summary = guesses.length === 0 ? plan.summary : `${plan.summary}. Assumes ${guesses.join(", ")}`;
  return { parsed, base, plan: plan.summary === "" ? plan : { ...plan, summary }, after };
}

function planInView(parsed: ParsedText, context: PlanContext): Pick<QuickAddPreview, "base" | "plan"> {
  const { design } = context;
  const { shown } = design;
  const plan = planText(parsed, context);
  const hidden = unique(plan.mentions.map(({ node }) => node)).filter((id) => shown?.hidden.has(id));
  if (shown === undefined || hidden.length === 0) return { base: design, plan };
  const base = diagramOf(shown.main, withMembers(withDiagramLayout(shown.main, shown.view, design), hidden));
  // Plan again, so that new components go next to those that now have a position.
  const replanned = planText(parsed, { ...context, design: base });
  const label = `Add ${summarizeNames(nodeNames(base, hidden))} to view`;
  return {
    base,
    plan: replanned.isEmpty ? { ...replanned, isEmpty: false, summary: label, undoLabel: label } : replanned,
  };
}

/** The footer has one line, so it lists at most this many component types. */
const maxListedTypes = 2;

/** Lists the inferred component types and connection settings that the typed text doesn't show. */
function describeGuesses(before: Design, after: Design): readonly string[] {
  const types = [...after.nodes.values()]
    .filter(({ id, guessed }) => !before.nodes.has(id) && guessed?.["kind"] === "position")
    .map(({ id, name = id, kind }) => `${name} (${kindTitle(kind)})`);
  const edges = [...after.edges.values()].filter(({ id }) => !before.edges.has(id));
  const count = (key: string, value: string): number =>
    edges.filter((edge) => isGuessed(edge, key) && edge.settings?.[key] === value).length;
  const counts: readonly (readonly [number, string])[] = [
    [types.length - maxListedTypes, "more type"],
    [edges.filter((edge) => isGuessed(edge, "drawnOnly")).length, "display-only connection"],
    [count("condition", "write"), "write-only call"],
    [count("condition", "read"), "read-only call"],
    [count("mode", "replication"), "replication link"],
  ];
  return [
    ...types.slice(0, maxListedTypes),
    ...counts.flatMap(([number, noun]) => (number > 0 ? formatQuantity(number, noun) : [])),
  ];
}
