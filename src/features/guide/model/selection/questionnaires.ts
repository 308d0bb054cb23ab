import * as v from "valibot";
import { messaging, store } from "#src/analysis/comparison/guarantees/product-facts.ts";
import { sourceIdSchema, sources } from "../sources.ts";
import architecture from "./questionnaires/architecture.json" with { type: "json" };
import balancing from "./questionnaires/balancing.json" with { type: "json" };
import cache from "./questionnaires/cache.json" with { type: "json" };
import disaster from "./questionnaires/disaster.json" with { type: "json" };
import layer from "./questionnaires/layer.json" with { type: "json" };
import lock from "./questionnaires/lock.json" with { type: "json" };
import replication from "./questionnaires/replication.json" with { type: "json" };
import sharding from "./questionnaires/sharding.json" with { type: "json" };
import storage from "./questionnaires/storage.json" with { type: "json" };
import type { Selection } from "./selection.ts";

const files = {
  architecture,
  balancing,
  cache,
  disaster,
  layer,
  lock,
  messaging,
  replication,
  sharding,
  storage,
  store,
};
type QuestionnaireId = keyof typeof files;
export const questionnaireIds = Object.keys(files) as QuestionnaireId[];

const titled = { id: v.string(), title: v.string() };
const fileSchema = v.strictObject({
  ...titled,
  criteria: v.array(v.strictObject({ ...titled, isMultiple: v.boolean(), answers: v.array(v.strictObject(titled)) })),
  options: v.array(v.strictObject({ ...titled, examples: v.string(), kind: v.exactOptional(v.string()) })),
  /** Rows of answer, weight, reason, and source, by option ID. A weight is a judgment call based on its reason. */
  verdicts: v.record(
    v.string(),
    v.array(v.strictTuple([v.string(), v.picklist([-2, -1, 1, 2, "excludes"]), v.string(), sourceIdSchema])),
  ),
});

export function readQuestionnaire(id: QuestionnaireId): Selection {
  const file = v.parse(fileSchema, files[id]);
  const verdicts = Object.entries(file.verdicts).flatMap(([option, rows]) =>
    rows.map(([when, weight, reason, source]) => ({ option, when, weight, reason, source: sources[source] })),
  );
  return { ...file, verdicts };
}
