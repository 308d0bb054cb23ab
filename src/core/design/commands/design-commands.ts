import { succeed } from "#src/core/util/result.ts";
import { applyChange, diffDesigns } from "../change.ts";
import { type DesignMetadata, designMetadataSchema, metadataField } from "../design-metadata.ts";
import { pricesSchema } from "../design-schema.ts";
import type { Command, Design, Requirements } from "../document.ts";
import { checkShape } from "../file/check-shape.ts";
import { ValidationErrorList } from "../file/validation-error.ts";
import { type Prices, pricesField } from "../prices.ts";
import { pruneViews } from "../prune-views.ts";
import { requirementsSchema } from "../requirements.ts";
import { label } from "../schema-builders.ts";
import { applyIfValid, checkRecord, omit } from "./command-result.ts";

export const renameDesign: Command<{ readonly name: string }> = (design, { name }) => {
  const errors = new ValidationErrorList();
  checkShape(label, name, ["name"], errors);
  return applyIfValid(errors, () => (name === design.name ? design : { ...design, name }));
};

/** Updates the given metadata fields, such as the summary or goals, and leaves the others unchanged. */
export const setMetadata: Command<DesignMetadata> = (design, fields) => {
  const errors = new ValidationErrorList();
  const checked = checkRecord(designMetadataSchema, { ...design.about, ...fields }, ["about"], errors);
  return applyIfValid(errors, () => ({ ...omit(design, "about"), ...metadataField(checked ?? {}) }));
};

/** Replaces all of the design's price settings. If `list` is absent, the neutral price list applies. */
export const setPrices: Command<{ readonly prices: Prices }> = (design, { prices }) => {
  const errors = new ValidationErrorList();
  const checked = checkRecord(pricesSchema, prices, ["prices"], errors);
  return applyIfValid(errors, () => ({ ...omit(design, "prices"), ...pricesField(checked ?? prices) }));
};

/** Replaces all requirements. Omitted fields are cleared. */
export const setRequirements: Command<{ readonly requirements: Requirements }> = (design, { requirements }) => {
  const errors = new ValidationErrorList();
  const checked = checkRecord(requirementsSchema, requirements, ["requirements"], errors);
  return applyIfValid(errors, () => ({ ...design, requirements: checked ?? requirements }));
};

/**
 * Applies the difference between `base` and `planned`. Images and anything else that the plan didn't change stay as they
 * are now. The components, connections, and journeys must still equal those of `base`.
 */
export const applyPlannedDesign: Command<{ readonly base: Design; readonly planned: Design }> = (
  design,
  { base, planned },
) => {
  const change = diffDesigns(base, { ...planned, images: base.images, views: base.views });
  // The plan has the main diagram's positions.
  return succeed(pruneViews(applyChange(design.shown?.main ?? design, change)));
};
