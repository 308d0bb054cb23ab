import { upgradeRecord } from "#src/core/design/file/upgrade-design.ts";
import type { KindDirectory } from "#src/core/design/kind-directory.ts";
import { findById } from "#src/core/util/collections.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { type Question, type QuestionEntity, type Role, sharedRoleIds } from "../questions/question.ts";
import { durableStores, transientStores } from "../questions/question-entities.ts";
import { questionChecksum } from "../recording/recording.ts";
import type { DataFlow, StoredQuestion } from "./stored-schemas.ts";

/** Converts `data` to `entities`, and upgrades the clients and journeys. The reference is a design file of its own. */
export function upgradeQuestion(stored: StoredQuestion, kinds: KindDirectory): Question {
  const { data, ...question } = stored;
  const entities = stored.entities ?? (data && withUniqueIds(data).map((flow) => toEntity(flow, stored.roles ?? [])));
  const spec = upgradeSpec(stored.board, kinds);
  if (data === undefined && sameJson(spec, stored.board)) return question;
  const knownAs = stored.knownAs ?? questionChecksum(stored);
  return { ...question, ...(entities && { entities }), board: spec, knownAs };
}

/** The clients and journeys have no design format of their own, and upgrading a current record changes nothing. */
function upgradeSpec(spec: Question["board"], kinds: KindDirectory): Question["board"] {
  if ("template" in spec) return spec;
  const format = { version: 1, kinds };
  return {
    ...spec,
    nodes: spec.nodes.map((node) => upgradeRecord("nodes", node, format)),
    journeys: spec.journeys.map((journey) => upgradeRecord("journeys", journey, format)),
  };
}

/** Unlike entities, data flows could share an ID. */
function withUniqueIds(flows: readonly DataFlow[]): readonly DataFlow[] {
  return flows.map((flow, index) => (findById(flows, flow.id) === flow ? flow : { ...flow, id: `flow:${index + 1}` }));
}

function toEntity(flow: DataFlow, roles: readonly Role[]): QuestionEntity {
  const { id, name, producedBy, neededBy, via, isTransient } = flow;
  const role = findById(roles, flow.role);
  const sharedRole = sharedRoleIds.find((each) => each === flow.role);
  const types = role?.types ?? (sharedRole === undefined ? durableStores : [sharedRole]);
  return {
    id,
    name,
    plural: name,
    isUnnamed: true,
    writtenBy: producedBy,
    readBy: neededBy,
    stores: isTransient ? [...types, ...transientStores] : types,
    ...(via && { via }),
    ...(role && { role: role.id, namedStores: role.namedTypes ?? [], hints: role.hints ?? [] }),
  };
}
