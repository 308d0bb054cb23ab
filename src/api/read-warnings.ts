import type { OpenedDesign } from "#src/io/files/opened-design.ts";

/** These warnings are about the input, so a design file has no field for them. */
const warningsByDesign = new WeakMap<object, readonly string[]>();

/** Records what reading a design ignored, so that its analysis can report it. An import has its own summary. */
export function recordReadWarnings(
  design: object,
  { notes, imported, design: { edges } }: OpenedDesign,
  proposalWarnings: readonly string[] = [],
): void {
  const warnings = notes.map(({ line, message }) => (line === undefined ? message : `Line ${line}: ${message}`));
  // Without connections, an import's warnings explain why the analysis is empty.
  if (imported === undefined || edges.size === 0) warningsByDesign.set(design, [...proposalWarnings, ...warnings]);
}

/** Returns the warnings from reading a design, followed by those of its analysis. */
export function allWarnings(design: object, report: { readonly warnings: readonly string[] }): readonly string[] {
  return [...(warningsByDesign.get(design) ?? []), ...report.warnings];
}
