import type { Design } from "#src/core/design/document.ts";
import { unique } from "#src/core/util/collections.ts";
import type { Question } from "../../questions/question.ts";
import { placementId, roleName } from "../../questions/question-entities.ts";
import { replicasOf } from "../roles/match-roles.ts";
import type { RoleMatch } from "../sketch-reading.ts";
import { type Placement, possibleHolders } from "./place-entities.ts";

/** An entity's holders fill its role. If one of them suits it, the others are only copies. */
export function storeMatch(design: Design, question: Question, placement: Placement): RoleMatch {
  const { entity, holders, isAnswered, suits } = placement;
  const id = placementId(entity);
  const nodes = holders.some(suits) ? holders.filter(suits) : holders;
  return {
    id,
    name: roleName(question, id),
    nodes: unique([...nodes, ...nodes.flatMap((node) => replicasOf(design, node))]),
    candidates: unique([...nodes, ...possibleHolders(design, entity)]),
    isUnclear: false,
    entity: { records: entity.plural, isSuggested: !isAnswered },
  };
}
