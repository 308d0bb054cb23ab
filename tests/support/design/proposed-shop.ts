import { withLayout } from "#src/analysis/appearance/with-layout.ts";
import { saveProposal } from "#src/analysis/proposals/proposal-commands.ts";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import type { Design } from "#src/core/design/document.ts";
import { required } from "#src/core/util/required.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { sketchFrom } from "../sketches.ts";

const shop = withLayout(sketchFrom("reader (client) 100/s -> api -> db\napi -> legacy (service)"));

function withCache(current: Design): Design {
  const named = (wanted: string) =>
    required(
      [...current.nodes.values()].find(({ name }) => name?.toLowerCase() === wanted),
      wanted,
    );
  const pruned = required(valueOrNull(removeItems(current, { ids: [named("legacy").id] })), "the removal");
  const api = named("api");
  const reader = named("reader");
  const nodes = new Map(pruned.nodes)
    .set(api.id, { ...api, settings: { ...api.settings, instances: 7 } })
    .set(reader.id, { ...reader, position: { x: -400, y: 0 } })
    .set("hot", { id: "hot", name: "Hot cache", kind: "cache", position: { x: 300, y: 600 } });
  const edges = new Map(pruned.edges).set("api-hot", { id: "api-hot", source: api.id, target: "hot" });
  return { ...pruned, nodes, edges };
}

/** "Add cache" adds a cache, changes the API, removes `legacy`, and moves the reader. "Do nothing" has no changes. */
export function proposedShop(): Design {
  const proposals = [
    { id: "cache", name: "Add cache", note: "Reads repeat.", proposed: withCache(shop) },
    { id: "nothing", name: "Do nothing", proposed: shop },
  ];
  return proposals.reduce((stored, saved) => required(valueOrNull(saveProposal(stored, saved)), saved.name), shop);
}
