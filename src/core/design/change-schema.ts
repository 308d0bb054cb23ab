import * as v from "valibot";
import { designMetadataSchema } from "./design-metadata.ts";
import { imageSchema, proposalSchema, proposedChangeEntries } from "./design-schema.ts";
import { limits } from "./limits.ts";
import { pairOf, tableChangeOf } from "./proposals/proposal-schema.ts";
import { choice, label, recordOf } from "./schema-builders.ts";
import { styleValues } from "./style/style.ts";
import { storedTextSchema } from "./text/stored-text.ts";

export const changeSchema = recordOf({
  name: pairOf(label),
  about: pairOf(designMetadataSchema),
  text: pairOf(storedTextSchema),
  cardStyle: pairOf(choice(styleValues.cardStyle)),
  ...proposedChangeEntries,
  images: tableChangeOf(imageSchema, limits.images),
  proposals: tableChangeOf(proposalSchema, limits.proposals),
});

export const isValidChange = (value: unknown): boolean => v.is(changeSchema, value);
