import { catalog, kindDirectory as kinds } from "#library/catalog.ts";
import { changeKind } from "#src/core/design/commands/node-commands.ts";
import type { Command, Design } from "#src/core/design/document.ts";
import { confirmGuesses } from "#src/core/design/guesses.ts";
import { edgesFrom, kindOfNode } from "#src/core/design/queries.ts";
import { succeed } from "#src/core/util/result.ts";
import { inferTraffic } from "./infer-traffic.ts";

/** Changes a component's type. A broker's consumers keep their speed. */
export const changeComponentType: Command<{ readonly id: string; readonly kind: string }> = (design, { id, kind }) => {
  const changed = changeKind(design, { id, kind, kinds });
  return changed.ok ? succeed(withSameWorkerSpeed(design, changed.value, id)) : changed;
};

/** Sets the speed of each consumer for which the new broker would suggest another. They still do the same jobs. */
export function withSameWorkerSpeed(before: Design, after: Design, brokerId: string): Design {
  const [from, to] = [before, after].map((design) => kindOfNode(design, catalog, brokerId));
  if (from === to || from?.role !== "broker" || to?.role !== "broker") return after;
  const inferred = inferTraffic(after);
  const nodes = new Map(after.nodes);
  for (const { target } of edgesFrom(after, brokerId)) {
    const worker = nodes.get(target);
    if (worker?.kind !== "worker") continue;
    const { settings = {} } = worker;
    // An empty product selects the type's defaults.
    const defaults = { productId: "", concurrency: kinds.numberOf(worker.kind, settings, "concurrency") ?? 1 };
    const keys = (["productId", "concurrency"] as const).filter(
      (key) => inferred.nodes.get(target)?.settings?.[key] !== settings[key],
    );
    if (keys.length === 0) continue;
    const pinned = Object.fromEntries(keys.map((key) => [key, settings[key] ?? defaults[key]]));
    nodes.set(target, confirmGuesses({ ...worker, settings: { ...settings, ...pinned } }, keys));
  }
  return { ...after, nodes };
}
