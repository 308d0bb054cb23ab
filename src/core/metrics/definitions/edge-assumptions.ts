import { type BreakerSettings, breakerSettings } from "#src/core/design/circuit-breaker.ts";
import type { DesignEdge } from "#src/core/design/document.ts";
import {
  type EdgeSettingName,
  edgeSettingFields,
  edgeSettingsOf,
  settingsByJourney,
} from "#src/core/design/edge-settings.ts";
import { isGuessed } from "#src/core/design/guesses.ts";
import { fieldsOf } from "#src/core/design/setting-builders.ts";
import { inSentence } from "#src/core/util/format.ts";
import { formatSetting } from "../text/format-setting.ts";
import { formatDefaultSource, guessedFromDiagram, setInDesign } from "./assumptions.ts";
import type { Explanation } from "./explanation.ts";

/**
 * Lists the requested settings of an edge as assumptions, each with the source of its value: the design, a guess, or
 * the default.
 */
export function edgeAssumptions(edge: DesignEdge, names: readonly EdgeSettingName[]): Explanation["assumptions"] {
  const explicit = edgeSettingsOf(edge);
  return edgeSettingFields
    .filter(({ name }) => names.includes(name))
    .map(({ name, title, unit, defaultValue, source }) => {
      const value = explicit[name];
      return {
        setting: title,
        value:
          typeof value === "object"
            ? settingsByJourney.includes(name)
              ? "per journey"
              : "yes"
            : formatSetting(value ?? defaultValue, unit),
        source:
          value === undefined ? formatDefaultSource(source) : isGuessed(edge, name) ? guessedFromDiagram : setInDesign,
        isDefault: value === undefined || isGuessed(edge, name),
      };
    });
}

const breakerFields = fieldsOf(breakerSettings);

/**
 * Lists an edge's circuit breaker settings as assumptions. `sourceBreaker` is the breaker that the calling component
 * applies to all of its edges.
 */
export function breakerAssumptions(
  edge: DesignEdge,
  sourceBreaker: BreakerSettings | undefined,
): Explanation["assumptions"] {
  const { circuitBreaker } = edgeSettingsOf(edge);
  const explicit: Partial<BreakerSettings> = typeof circuitBreaker === "object" ? circuitBreaker : {};
  const inherited = circuitBreaker === undefined ? sourceBreaker : undefined;
  const usesConsecutiveFailures = (explicit.failuresInRow ?? inherited?.failuresInRow ?? null) !== null;
  const unused = usesConsecutiveFailures ? ["failureRatio", "minimumCalls", "windowMs"] : ["failuresInRow"];
  const used = breakerFields.filter(({ name }) => !unused.includes(name));
  return used.map(({ name, title, unit, defaultValue, source }) => ({
    setting: `Circuit breaker: ${inSentence(title)}`,
    value: formatSetting(explicit[name] ?? inherited?.[name] ?? defaultValue, unit),
    source:
      explicit[name] !== undefined
        ? "set in this design"
        : inherited === undefined
          ? formatDefaultSource(source)
          : "inherited from the calling component",
    isDefault: explicit[name] === undefined,
  }));
}
