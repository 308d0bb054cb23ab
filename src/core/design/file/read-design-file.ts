import { definedFields, indexById } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import { fail, type Result, succeed } from "#src/core/util/result.ts";
import { metadataField } from "../design-metadata.ts";
import { type DesignFile, designFileSchema } from "../design-schema.ts";
import type { Design, ParseWarning, Problem, TableName } from "../document.ts";
import { defaultDesignName } from "../empty-design.ts";
import type { KindDirectory } from "../kind-directory.ts";
import { limits } from "../limits.ts";
import { pricesField } from "../prices.ts";
import { pruneViews } from "../prune-views.ts";
import { forEachTable } from "../queries.ts";
import { settleShapes } from "../style/shapes.ts";
import { cardStyleField } from "../style/style.ts";
import { textField } from "../text/stored-text.ts";
import { checkReferences } from "./check-references.ts";
import { checkShape, checkValueLimits } from "./check-shape.ts";
import { confirmEditedGuesses } from "./guess-checksums.ts";
import { toFileProblem } from "./newer-release.ts";
import { normalizeDesign } from "./normalize-design.ts";
import { parseJsonText, type TextLimits } from "./parse-json-text.ts";
import { readVersion } from "./read-version.ts";
import { upgradeDesign } from "./upgrade-design.ts";
import { formatPath, type ValidationError, ValidationErrorList } from "./validation-error.ts";
import type { InputWarning } from "./warning-list.ts";

interface ReadLimits extends TextLimits {
  /** True if the app stored this text, in which case images may be references instead of inline data. */
  readonly isStored?: true;
}

/** A parsed design with any warnings, or all validation errors. */
export type DesignReadResult =
  | { readonly ok: true; readonly value: Design; readonly notes?: readonly ParseWarning[] }
  | { readonly ok: false; readonly problem: readonly Problem[] };

/**
 * Parses and validates untrusted design text from a file, the clipboard, or a link. On failure, returns up to
 * `limits.problems` errors in source order, each with a JSON path, line, and column.
 */
export function readDesignFile(text: string, kinds: KindDirectory, bounds: ReadLimits = limits): DesignReadResult {
  const parsed = parseJsonText(text, bounds);
  if (!parsed.ok) return parsed;
  const { value, locate } = parsed.value;
  const result = readValue(value, kinds, bounds);
  if (!result.ok) {
    const problems = result.problem.map((error): Problem => ({ ...toFileProblem(error), ...locate(error) }));
    return fail(problems.sort((a, b) => (a.line ?? 0) - (b.line ?? 0) || (a.column ?? 0) - (b.column ?? 0)));
  }
  const { design, notes } = result.value;
  const locatedWarnings = notes.map(
    (warning): ParseWarning => ({ path: formatPath(warning.path), message: warning.message, ...locate(warning) }),
  );
  return locatedWarnings.length === 0 ? succeed(design) : { ...succeed(design), notes: locatedWarnings };
}

/**
 * Reads a design that the app stored. Size limits don't apply, because edits can grow a design beyond the import limits
 * and it must still open.
 */
export function readStoredDesign(text: string, kinds: KindDirectory): DesignReadResult {
  const unbounded = Number.POSITIVE_INFINITY;
  return readDesignFile(text, kinds, { textLength: unbounded, values: unbounded, isStored: true });
}

/** Validates an already parsed value, such as a stored record or a worker message. */
export function readDesignValue(value: unknown, kinds: KindDirectory): Result<Design, readonly Problem[]> {
  const result = readValue(value, kinds);
  return result.ok ? succeed(result.value.design) : fail(result.problem.map(toFileProblem));
}

interface ValidatedDesign {
  readonly design: Design;
  readonly notes: readonly InputWarning[];
}

function readValue(
  raw: unknown,
  kinds: KindDirectory,
  { values, isStored }: ReadLimits = limits,
): Result<ValidatedDesign, readonly ValidationError[]> {
  const unsafeError = checkValueLimits(raw, values);
  if (unsafeError !== null) return fail([unsafeError]);
  const versioned = readVersion(raw);
  if (!versioned.ok) return fail([versioned.problem]);
  const { value, warnings } = normalizeDesign(versioned.value.file, kinds, isStored);
  const errors = new ValidationErrorList();
  const file = checkShape(designFileSchema, value, [], errors);
  checkReferences(value, kinds, errors);
  if (errors.all.length > 0) return fail(errors.all);
  const stored = toDesign(required(file, "the validated file"));
  const design = settleShapes(upgradeDesign(stored, { version: versioned.value.version, kinds }));
  return succeed({ design: pruneViews(design), notes: [...warnings, ...findUnknownMembers(design)] });
}

/** These are only warnings, so that deleting a component from a file doesn't require editing every view. */
function findUnknownMembers({ views, nodes, journeys }: Design): readonly InputWarning[] {
  return [...views.values()].flatMap(({ members = [], journey, group }, index) => {
    const unknown = [
      ...[...members, group].filter((id) => id && !nodes.has(id)),
      ...(journey && !journeys.has(journey) ? [journey] : []),
    ];
    return unknown.length === 0
      ? []
      : { path: ["views", index], message: `Ignored unknown IDs in a view: ${unknown.join(", ")}.` };
  });
}

function toDesign(file: DesignFile): Design {
  const tables = forEachTable<unknown>((name) => indexById<{ readonly id: string }>(file[name] ?? []));
  const { journeys = [], nodes = [], edges = [] } = file;
  return {
    ...definedFields({ $schema: file.$schema }),
    name: file.name ?? defaultDesignName,
    ...metadataField(file.about),
    ...textField(file.text),
    requirements: file.requirements ?? {},
    ...pricesField(file.prices),
    ...cardStyleField(file.cardStyle),
    ...(tables as Pick<Design, TableName>),
    journeys: indexById(journeys.map(confirmEditedGuesses)),
    nodes: indexById(nodes.map(confirmEditedGuesses)),
    edges: indexById(edges.map(confirmEditedGuesses)),
  };
}
