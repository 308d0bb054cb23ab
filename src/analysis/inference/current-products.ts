import { findHosting } from "#src/core/component-api/deployment/hostings.ts";
import type { Product } from "#src/core/component-api/deployment/product.ts";
import type { ComponentKind } from "#src/core/component-api/kind.ts";
import type { Design, DesignNode, Settings } from "#src/core/design/document.ts";
import { mapValues } from "#src/core/util/collections.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { presetForName } from "./names/preset-for-name.ts";
import { completeNode } from "./rules/node-settings.ts";
import { createSketch } from "./sketch.ts";

const storedNodes = new WeakMap<DesignNode, DesignNode>();

/**
 * Prepares a stored design for analysis by guessing its product values again. Other guesses and the user's values
 * stay. Returns the same design if no guess is outdated.
 */
export function withCurrentProducts(design: Design): Design {
  const changed = [...createSketch(design, [], { keepsGuesses: true }).nodes.values()].flatMap((node) => {
    const { record } = node;
    const current = record.guessed === undefined ? record : withProductGuessesOf(record, completeNode(node));
    if (current === record) return [];
    storedNodes.set(current, design.nodes.get(record.id) ?? record);
    return [[record.id, current] as const];
  });
  return changed.length === 0 ? design : { ...design, nodes: new Map([...design.nodes, ...changed]) };
}

/** Reverses `withCurrentProducts` for the nodes that are unchanged since, so that a file keeps what it had. */
export function withStoredProducts(design: Design): Design {
  return { ...design, nodes: mapValues(design.nodes, (node) => storedNodes.get(node) ?? node) };
}

function withProductGuessesOf(node: DesignNode, current: DesignNode): DesignNode {
  const isAdded = (key: string): boolean =>
    key === "vendor" ||
    key === "manualPromotionMinutes" ||
    (key === "hitRatio" && current.settings?.[key] !== 0) ||
    (node.kind === "worker" && (key === "productId" || key === "concurrency"));
  const merge = <Value>(old: Readonly<Record<string, Value>> = {}, fresh: Readonly<Record<string, Value>> = {}) =>
    Object.fromEntries([
      ...Object.entries(fresh).filter(([key]) => current.guessed?.[key] === "product" || isAdded(key)),
      ...Object.entries(old).filter(
        ([key]) => node.guessed?.[key] !== "product" || /^(?:worker|origin)$/.test(current.guessed?.[key] ?? ""),
      ),
    ]);
  const settings = merge(node.settings, current.settings);
  if (sameJson(settings, node.settings ?? {})) return node;
  return { ...node, settings, guessed: merge(node.guessed, current.guessed) };
}

/** Returns the settings that typing a product's name gives, such as its retries and timeouts. */
export function productDefaults(kind: ComponentKind, product: Product | null | undefined): Settings {
  const named = product && presetForName(product.title, kind.id);
  return named && named["productId"] === product?.id ? named : {};
}

/** Returns the settings that typing a hosting's name gives, such as its replication. */
export function hostingDefaults(kind: ComponentKind, hostingId: string): Settings {
  const named = presetForName(findHosting(hostingId)?.title ?? "", kind.id);
  return named?.["hosting"] === hostingId ? named : {};
}
