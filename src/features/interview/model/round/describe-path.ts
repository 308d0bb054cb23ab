import { catalog } from "#library/catalog.ts";
import { formatGuessedTraffic, guessedTraffic } from "#src/core/assumptions/guessed-traffic.ts";
import { traceRouting } from "#src/core/compile/trace-routing.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import type { JourneySteps } from "#src/core/metrics/journey-steps.ts";

interface PathStop {
  readonly node: string;
  readonly name: string;
  /** The step number on the canvas, or null for async work. */
  readonly label: string | null;
  /** Says if only some requests get here, such as "on cache miss". Empty if all do. */
  readonly note: string;
}

/** Lists a path's components in call order, sync before async, with the guesses that confirming it accepts. */
export function describePath(design: Design, journeyId: string, path: JourneySteps): readonly PathStop[] {
  const journey = design.journeys.get(journeyId);
  const routing = traceRouting(design, catalog);
  const calls = [...path.edgeIds].flatMap((id) => design.edges.get(id) ?? []);

  function noteOf(node: string): string {
    const [call, ...others] = calls.filter(({ target }) => target === node);
    if (call === undefined || others.length > 0 || !routing.ok) return "";
    const report = routing.value.edges.find(({ id }) => id === call.id);
    const condition = report?.conditionByJourney?.[journeyId] ?? report?.condition ?? "";
    const isOnMiss = condition.startsWith("miss") && journey?.operation !== "write";
    const amounts = guessedTraffic(design, call, undefined).filter(
      ({ key, value }) => ["calls", "batch"].includes(key) && typeof value === "number" && value !== 1,
    );
    return [isOnMiss ? "on cache miss" : "", formatGuessedTraffic(design, amounts)].filter(Boolean).join(", ");
  }

  const asyncIds = [...path.nodeIds].filter((id) => !path.stepByNode.has(id) && id !== journey?.source);
  return [...path.stepByNode.keys(), ...asyncIds].map((node) => ({
    node,
    name: nodeName(design, node),
    label: path.stepByNode.get(node)?.label ?? null,
    note: noteOf(node),
  }));
}
