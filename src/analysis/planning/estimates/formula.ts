import { formatAmount, type MetricUnit } from "#src/analysis/metrics/definitions/metric-definition.ts";
import { formatSetting } from "#src/analysis/metrics/text/format-setting.ts";
import type { Requirements } from "#src/core/design/document.ts";
import { defaultRequirements, type RequirementField, requirementFields } from "#src/core/design/requirements.ts";
import { keyBy } from "#src/core/util/collections.ts";
import { inSentence } from "#src/core/util/format.ts";

/** A formula term: its label, and the text that replaces the label when values are substituted. */
export interface Term {
  readonly label: string;
  readonly text: string;
  /** The input values that the term depends on. */
  readonly inputs: readonly EstimateInput[];
}

export interface Amount extends Term {
  readonly value: number;
  /** True if the value is a default instead of user input. */
  readonly isDefault: boolean;
}

function amount(label: string, text: string, value: number, isDefault: boolean): Amount {
  return { label, text, value, isDefault, inputs: [{ meaning: label, text, isUsual: isDefault }] };
}

const fields = keyBy(requirementFields, (field) => field.name);

/** Creates a term for a requirement, with the label and unit of its form field. */
export function requirementTerm(name: RequirementField["name"], value: number, isDefault = false): Amount {
  const { title = name, unit = "" } = fields.get(name) ?? {};
  return amount(inSentence(title), formatSetting(value, unit), value, isDefault);
}

/** Creates a term for a requirement, using the default if it isn't set. */
export function requirementOrDefault(requirements: Requirements, name: keyof typeof defaultRequirements): Amount {
  const explicit = requirements[name];
  return requirementTerm(name, explicit ?? defaultRequirements[name], explicit === undefined);
}

/** Creates the retention term. Defaults to one year. */
export function retentionTerm({ retentionDays }: Requirements): Amount {
  return requirementTerm("retentionDays", retentionDays ?? 365, retentionDays === undefined);
}

/** Creates a term for a value from another row or from the design. */
export function derivedTerm(label: string, unit: MetricUnit, value: number): Amount {
  return amount(label, formatAmount(unit, value), value, false);
}

/** Creates a term for a built-in constant that has no form field. */
export function constantTerm(label: string, unit: MetricUnit, value: number): Amount {
  return amount(label, formatAmount(unit, value), value, true);
}

/** Returns a term with the same inputs but a new label and, optionally, new text. */
export function relabel(label: string, term: Term, text = term.text): Term {
  return { label, text, inputs: term.inputs };
}

/**
 * Creates literal text for a formula. `label` appears in the symbolic version, and `text` in the version with values.
 */
export function formulaNote(label: string, text = ""): Term {
  return { label, text, inputs: [] };
}

export const roundedUp = formulaNote(", rounded up");
export const roundedDown = formulaNote(", rounded down");

export function inputsOf(...terms: readonly Term[]): readonly EstimateInput[] {
  const inputs = terms.flatMap((term) => term.inputs);
  return inputs.filter(({ meaning }, index) => inputs.findIndex((input) => input.meaning === meaning) === index);
}

/** Template tag that builds a formula, its substituted version, and its list of inputs. */
export function buildFormula(
  literals: TemplateStringsArray,
  ...terms: readonly Term[]
): { readonly formula: string; readonly substituted: string; readonly inputs: readonly EstimateInput[] } {
  const render = (format: (term: Term) => string) => String.raw({ raw: literals }, ...terms.map(format));
  return {
    formula: render(({ label }) => label),
    substituted: render(({ text }) => text),
    inputs: inputsOf(...terms),
  };
}

export interface EstimateInput {
  readonly meaning: string;
  readonly text: string;
  /** True if the value is a default instead of user input. */
  readonly isUsual: boolean;
}
