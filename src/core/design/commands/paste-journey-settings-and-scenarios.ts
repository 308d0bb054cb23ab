import type { DesignEdge, JsonValue, Scenario, Table } from "../document.ts";
import { settingsByJourney } from "../edge-settings.ts";
import type { ValidationErrorList } from "../file/validation-error.ts";
import { isPlainRecord } from "../json-value.ts";
import { limits } from "../limits.ts";

/** Applies the per-journey settings of pasted journeys to edges that weren't copied but exist in the design. */
export function withJourneySettings(
  edges: Table<DesignEdge>,
  journeyEdges: readonly DesignEdge[],
  newJourneyIds: ReadonlyMap<string, string>,
): Map<string, DesignEdge> {
  const result = new Map(edges);
  for (const copied of journeyEdges) {
    const edge = result.get(copied.id);
    if (edge?.source !== copied.source || edge.target !== copied.target) continue;
    const settings: Record<string, JsonValue> = { ...edge.settings };
    for (const name of settingsByJourney) {
      const [current, amounts] = [settings[name] ?? {}, copied.settings?.[name]];
      if (!isPlainRecord(current) || !isPlainRecord(amounts)) continue;
      const added = [...newJourneyIds].flatMap(([oldId, id]) =>
        Object.hasOwn(amounts, oldId) ? [[id, amounts[oldId]]] : [],
      );
      settings[name] = { ...current, ...Object.fromEntries(added) };
    }
    result.set(edge.id, { ...edge, settings });
  }
  return result;
}

/**
 * Adds pasted scenario effects. After a cut, they return to their original scenario. After a copy, they form a new one,
 * so that a scenario such as "the database fails" doesn't also fail the duplicate.
 */
export function withScenarios(
  scenarios: Table<Scenario>,
  pasted: readonly Scenario[],
  newTargetId: (id: string) => string,
  reserveId: (id: string) => string,
  errors: ValidationErrorList,
): Table<Scenario> {
  if (pasted.length === 0) return scenarios;
  const result = new Map(scenarios);
  for (const scenario of pasted) {
    const targets = new Set(scenario.effects?.flatMap(({ target }) => target ?? []));
    const effects = (scenario.effects ?? []).map((effect) =>
      effect.target === undefined ? effect : { ...effect, target: newTargetId(effect.target) },
    );
    const original = scenarios.get(scenario.id);
    const remaining = original?.effects ?? [];
    const wasCut = !remaining.some(({ target }) => target !== undefined && targets.has(target));
    if (original !== undefined && original.name === scenario.name && wasCut) {
      const returned = effects.filter(({ target }) => target !== undefined);
      if (returned.length > 0) result.set(original.id, { ...original, effects: [...remaining, ...returned] });
      continue;
    }
    const id = reserveId(scenario.id);
    result.set(id, { id, ...(scenario.name !== undefined && { name: unusedName(result, scenario.name) }), effects });
  }
  const longest = Math.max(...[...result.values()].map(({ effects = [] }) => effects.length));
  if (result.size > limits.scenarios || longest > limits.effectsPerScenario) {
    errors.add({
      code: "too-large",
      path: ["scenarios"],
      message: "The design would have too many scenarios or effects. Delete some, then paste again.",
      expected: `at most ${limits.scenarios} scenarios with ${limits.effectsPerScenario} effects each`,
    });
  }
  return result;
}

function unusedName(scenarios: Table<Scenario>, name: string): string {
  const used = new Set([...scenarios.values()].map((scenario) => scenario.name));
  let candidate = name;
  for (let number = 2; used.has(candidate); number += 1) {
    const suffix = ` (${number})`;
    candidate = name.slice(0, limits.labelLength - suffix.length) + suffix;
  }
  return candidate;
}
