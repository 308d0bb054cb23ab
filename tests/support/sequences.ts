import { catalog } from "#library/catalog.ts";
import { traceSequence } from "#src/analysis/compile/trace-routing.ts";
import { routeLabel } from "#src/analysis/metrics/text/call-label.ts";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import type { JourneySequence, SequenceCall, SequenceItem } from "#src/core/results/journey-sequence.ts";
import { indexById } from "#src/core/util/collections.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { once } from "#src/core/util/once.ts";
import { templates } from "#src/io/templates/templates.ts";
import { templateDesign } from "./io/sample-designs.ts";
import { withRandomRoutes } from "./realistic/random-routes.ts";
import { generatedDesigns, realisticDesigns } from "./realistic/realistic-designs.ts";
import { sampleOf } from "./sample-size.ts";

/** Returns text such as `api(redis, db miss, [a & b], [50% c | 50% d])`. */
export function formatItems(items: readonly SequenceItem[], nameOf = ({ target }: SequenceCall) => target): string {
  const format = (item: SequenceItem): string => {
    if (item.type !== "call") {
      const isParallel = item.type === "parallel";
      const branches = item.branches.map(
        (branch) => (isParallel ? "" : `${Math.round(100 * branch.share)}% `) + formatItems(branch.items, nameOf),
      );
      return `[${branches.join(isParallel ? " & " : " | ")}]`;
    }
    const words = [nameOf(item), item.mode, item.condition, `x${roundToDigits(item.calls, 3)}`, item.omitted ?? ""];
    const text = words.filter((word) => !["sync", "always", "x1", ""].includes(word)).join(" ");
    return item.items.length === 0 ? text : `${text}(${formatItems(item.items, nameOf)})`;
  };
  return items.map(format).join(", ");
}

/** Returns templates, realistic designs, and generated sketches, each also with random routes. */
export const sequenceTestDesigns = once(async (): Promise<readonly Design[]> => {
  const designs = [
    ...(await Promise.all(sampleOf(templates, 3).map(({ id }) => templateDesign(id)))),
    ...sampleOf([...realisticDesigns, ...generatedDesigns(9)], 3).map(({ open }) => open()),
  ];
  return designs.flatMap((design, seed) => [design, withRandomRoutes(design, seed)]);
});

export function sequenceOf(design: Design, journeyId = [...design.journeys.keys()][0] ?? ""): JourneySequence {
  const sequence = traceSequence(design, catalog, journeyId);
  if (sequence === null) throw new Error(`Journey "${journeyId}" has no sequence`);
  return sequence;
}

/** Formats a journey with its route's labels, and with the operations that differ from the journey's. */
export function formatLabels(design: Design, journeyId?: string): string {
  const { journey, items } = sequenceOf(design, journeyId);
  const operation = design.journeys.get(journey)?.operation ?? "read";
  return formatItems(
    items,
    (call) =>
      (routeLabel(design, journey, call) ?? call.target) + (call.operation === operation ? "" : `:${call.operation}`),
  );
}

/** Text that has a meaning in Mermaid's sequence syntax. */
export const awkwardNames: readonly string[] = [
  "end",
  ";",
  "#",
  "a; end",
  "#1 as b",
  "a->>b: c",
  "wrap: x",
  "style a:#1;",
  "50%% off",
  "a@{b}",
  '"a"',
  "+x",
  "loop",
];

/** Returns a design that uses the name for a journey, its components, and the label of its call. */
export function designNamed(name: string): Design {
  const route = [{ caller: "a", calls: [{ edge: "e", label: name }] }];
  return {
    ...emptyDesign(),
    nodes: indexById([
      { id: "a", kind: "client", name },
      { id: "b", kind: "service", name },
    ]),
    edges: indexById([{ id: "e", source: "a", target: "b" }]),
    journeys: indexById([{ id: "j", source: "a", name, route }]),
  };
}
