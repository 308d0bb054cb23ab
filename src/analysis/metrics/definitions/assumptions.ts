import { isAutoSized } from "#src/analysis/compile/auto-size.ts";
import { speedSettings } from "#src/core/component-api/deployment/product.ts";
import { replicationFactsOf, replicationSettingNames } from "#src/core/component-api/deployment/replication-table.ts";
import { displayedSettings } from "#src/core/component-api/displayed-settings.ts";
import type { ComponentKind } from "#src/core/component-api/kind.ts";
import { presetOf } from "#src/core/component-api/matching-preset.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { autoSizeRule, isGuessed } from "#src/core/design/guesses.ts";
import { calibrationStatusOf } from "#src/core/design/measurements.ts";
import { recordName } from "#src/core/design/names.ts";
import { isFromPercentiles } from "#src/core/design/service-percentiles.ts";
import type { SettingField, SettingSource } from "#src/core/design/setting-builders.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { findById } from "#src/core/util/collections.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { formatSetting } from "../text/format-setting.ts";
import type { Assumption } from "./explanation.ts";

export const setInDesign = "set in this design";

const autoSizeSource = "auto-sized for at most 70% utilization at peak load, and to survive an instance failure";
export const guessedFromDiagram = "guessed from the diagram";

/**
 * Lists the settings in `names` as assumptions, each with the source of its value: the design, a preset, a guess, or
 * the default.
 */
export function settingAssumptions(
  node: DesignNode,
  kind: ComponentKind,
  names: readonly string[],
  report?: Pick<AnalysisReport, "nodes">,
): readonly Assumption[] {
  const values = displayedSettings(kind, node.settings, itemById(report?.nodes ?? [], node.id)?.work);
  const preset = presetOf(node, kind);
  const product = findById(kind.products, values["productId"]);
  const replication = replicationFactsOf(values);
  const defaultSource = ({ name, source }: SettingField): string =>
    product !== undefined && (speedSettings.includes(name) || name in product.settings)
      ? `${isGuessed(node, "productId") ? "guessed from the name, " : ""}${product.title}: ${formatSource(product.source)}`
      : formatDefaultSource(replication && replicationSettingNames.includes(name) ? replication.source : source);
  const explicitSource = ({ name }: SettingField) =>
    preset === null || !Object.hasOwn(preset.settings, name)
      ? setInDesign
      : `${preset.title} preset: ${formatSource(preset.source)}`;
  const guessedSource = ({ name }: SettingField): string =>
    name !== "partitions" && node.guessed?.[name] === autoSizeRule
      ? "guessed from the traffic"
      : node.guessed?.[name] !== "product"
        ? guessedFromDiagram
        : `guessed from the name${preset === null ? "" : `, ${preset.title} preset: ${formatSource(preset.source)}`}`;
  return kind.form
    .filter(({ name }) => names.includes(name))
    .map((field) => {
      const isDefault = node.settings === undefined || !Object.hasOwn(node.settings, field.name);
      const setting = `${recordName(node)}: ${field.title.toLowerCase()}`;
      if (field.name === "instances" && isAutoSized(node, kind))
        return { setting, value: "auto", source: autoSizeSource, isDefault: true };
      if (isFromPercentiles(node.settings, field.name)) {
        const derived = field.name === "variability" ? kind.serving(node.settings)?.variability : values[field.name];
        return {
          setting,
          value: formatSetting(derived, field.unit),
          source: "from the service time percentiles",
          isDefault: false,
        };
      }
      const value = formatSetting(values[field.name], field.unit);
      const status = calibrationStatusOf(node, field.name);
      if (status !== null)
        return { setting, value, source: `${status} from measurements`, isDefault: status === "estimated" };
      const isGuess = isGuessed(node, field.name);
      return {
        setting,
        value,
        source: isDefault ? defaultSource(field) : (isGuess ? guessedSource : explicitSource)(field),
        isDefault: isDefault || isGuess,
      };
    });
}

/** Formats the source of a default, such as "default: Netflix Hystrix, 2026-12". */
export function formatDefaultSource(source: SettingSource): string {
  return source.confidence === "estimate" || source.confidence === "secondary"
    ? `default, ${formatSource(source)}`
    : `default: ${formatSource(source)}`;
}

function formatSource({ text, confidence, date }: SettingSource): string {
  const dated = date === undefined ? text : `${text.replace(/\.$/, "")}, ${date}`;
  if (confidence === "estimate") return `an estimate: ${dated}`;
  return confidence === "secondary" ? `from a secondary source: ${dated}` : dated;
}
