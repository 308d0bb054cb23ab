import { catalog } from "#library/catalog.ts";
import { findSets } from "#src/analysis/sets/find-sets.ts";
import { findMisleadingArrows } from "#src/analysis/sets/misleading-arrows.ts";
import { modeledDesign } from "#src/analysis/sets/modeled-design.ts";
import type { NodeSet } from "#src/analysis/sets/node-set.ts";
import { primariesOfReplicas } from "#src/analysis/sets/primaries-of-replicas.ts";
import type { Design, DesignEdge, JsonValue } from "#src/core/design/document.ts";
import { guessedValues, userSettings } from "#src/core/design/guesses.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { callsAt } from "./component-connections.ts";

/** The rules for guesses that are derived from the diagram. They're never stored. */
export const heartbeatRule = "heartbeat";
export const standbyRule = "standby";

const modeledEdges = new WeakMap<Design, Map<DesignEdge, DesignEdge>>();

/**
 * Returns a connection as drawn, with the guesses that the model uses in place of the stored ones. It's the same object
 * if they don't differ.
 */
export function modeledEdgeOf(design: Design, edge: DesignEdge): DesignEdge {
  if (edge.guessed === undefined || edge.drawnOnly === true) return edge;
  const whole = design.shown?.main ?? design;
  const byEdge = modeledEdges.getOrInsertComputed(whole, () => new Map());
  return byEdge.getOrInsertComputed(edge, () => withModeledGuesses(whole, edge));
}

function withModeledGuesses(design: Design, edge: DesignEdge): DesignEdge {
  if (findMisleadingArrows(design, catalog).heartbeats.has(edge.id))
    return { ...edge, drawnOnly: true, settings: userSettings(edge), guessed: { drawnOnly: heartbeatRule } };
  const model = modeledDesign(design, catalog);
  const modeled = model.edges.get(edge.id);
  if (modeled === undefined) return edge;
  const values: Record<string, JsonValue> = { ...guessedValues(modeled) };
  const guessed = { ...modeled.guessed };
  const dropSplit = (key: string): void => {
    if (guessed[key] !== "split") return;
    delete values[key];
    delete guessed[key];
  };
  // A router has nothing to split if its other connections are heartbeats.
  if (callsAt(model, "source", edge.source).length === 1) dropSplit("weight");
  const { members = [], standbys = [] } = setOverEdge(design, edge) ?? {};
  if (standbys.length > 0) {
    const activeCount = members.length - standbys.length;
    const isStandby = standbys.includes(edge.target);
    if (isStandby || activeCount === 1) for (const key of shareKeys) dropSplit(key);
    if (guessed["calls"] === "split" && typeof values["calls"] === "number")
      values["calls"] *= members.length / activeCount;
    if (isStandby && userSettings(edge)["weight"] === undefined) {
      values["weight"] = 0;
      guessed["weight"] = standbyRule;
    }
  }
  if (sameJson(values, guessedValues(edge))) return edge;
  return { ...edge, settings: { ...userSettings(edge), ...values }, guessed };
}

function setOverEdge(design: Design, { id, target }: DesignEdge): NodeSet | undefined {
  const set = findSets(design, catalog).get(target);
  return set?.edges.includes(id) ? set : undefined;
}

const shareKeys = ["calls", "weight"] as const;

/** Returns a connection's guessed settings that only divide requests among a set. The set's guess covers them. */
export function setShareKeys(design: Design, edge: DesignEdge): readonly string[] {
  const keys = shareKeys.filter((key) => edge.guessed?.[key] === "split" || edge.guessed?.[key] === standbyRule);
  if (keys.length === 0 || setOverEdge(design, edge) !== undefined) return keys;
  // A shard's replica follows its shard.
  const primary = primariesOfReplicas(design, catalog).get(edge.target);
  return findSets(design, catalog).has(primary?.id ?? "") ? keys : [];
}
