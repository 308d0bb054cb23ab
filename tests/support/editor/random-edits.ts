import { kindDirectory as kinds } from "#library/catalog.ts";
import { changeComponentType } from "#src/analysis/inference/change-component-type.ts";
import { setRequirements } from "#src/core/design/commands/design-commands.ts";
import { connectNodes, renameEdge } from "#src/core/design/commands/edge-commands.ts";
import { setParent } from "#src/core/design/commands/group-commands.ts";
import { removeJourney, setRate, updateJourney } from "#src/core/design/commands/journey-commands.ts";
import { addNode, renameNode } from "#src/core/design/commands/node-commands.ts";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import { reconnectEdge, reverseEdge } from "#src/core/design/commands/rewire-commands.ts";
import { setEdgeSetting, setSetting } from "#src/core/design/commands/setting-commands.ts";
import type { Command, Design } from "#src/core/design/document.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import { nextId } from "#src/core/design/ids.ts";
import type { Random } from "#src/core/util/random.ts";
import type { TextView } from "#src/io/live-text/text-view.ts";

export const pickWith =
  (random: Random) =>
  <Item>(items: Iterable<Item>): Item => {
    const all = [...items];
    return all[random.below(Math.max(1, all.length))] as Item;
  };

const names = ["Ledger", "audit db", "Pricing API", "Caché", "注文", "a -> b", "Shard 2", "Mailer (Go)"];

/** Returns a command as the canvas or inspector would run it. The design can reject it. */
export function randomCanvasEdit(design: Design, random: Random): { label: string; command: Command<null> } {
  const pick = pickWith(random);
  const all = [...design.nodes.values()];
  const components = all.filter(({ kind }) => !kinds.isContainer(kind));
  const [node, other] = [pick(components), pick(components)];
  const group = pick(all.filter(({ kind }) => kinds.isContainer(kind)))?.id ?? null;
  const [edge, journey] = [pick(design.edges.values()), pick(design.journeys.values())];
  const edit = <Args>(label: string, command: Command<Args>, args: Args) => ({
    label: `${label} ${JSON.stringify({ ...args, kinds: undefined })}`,
    command: (current: Design) => command(current, args),
  });
  const kind = pick(["service", "cache", "queue", "relational-database", "boundary"]);
  const added = { id: nextId(design, kind), kind, name: pick(names), position: { x: 0, y: -400 }, guessed: {} };
  const edits = [edit("add", addNode, { node: added, kinds })];
  if (node && other && edge && journey) {
    const [key = "instances", value = 1] = pick(Object.entries(userSettings(node))) ?? [];
    const call = pick([
      ["timeoutMs", 750],
      ["condition", "write"],
      ["calls", 0.25],
      ["mode", "asynchronous"],
    ] as const);
    const connection = { id: nextId(design, "edge"), source: node.id, target: other.id, guessed: {} };
    edits.push(
      edit("rename", renameNode, { id: pick(all).id, name: pick(names) }),
      edit("remove", removeItems, { ids: [pick(all).id], children: "lift" as const }),
      edit("disconnect", removeItems, { ids: [edge.id] }),
      edit("connect", connectNodes, { edge: connection, kinds }),
      edit("reconnect", reconnectEdge, { id: edge.id, source: edge.source, target: node.id, kinds }),
      edit("reverse", reverseEdge, { id: edge.id, kinds }),
      edit("label", renameEdge, { id: edge.id, name: pick(["save order", "GET /items", ""]) }),
      edit("call", setEdgeSetting, { id: edge.id, key: call[0], value: call[1] }),
      edit("count", setSetting, { id: node.id, key: "instances", value: 2 + random.below(9), kinds }),
      edit("double", setSetting, { id: node.id, key, value: Number(value) * 2, kinds }),
      edit("reset", setSetting, { id: node.id, key, value: undefined, kinds }),
      edit("type", changeComponentType, { id: node.id, kind: pick(["service", "cache", "worker"]) }),
      edit("group", setParent, { ids: [node.id], parent: node.parent ? null : group, kinds }),
      edit("rate", setRate, { source: journey.source, ratePerSecond: 100 * (1 + random.below(40)) }),
      edit("journey", updateJourney, {
        journey: { ...journey, ...pick([{ name: "Browse" }, { availabilityTarget: 0.99 }]) },
      }),
      edit("no journey", removeJourney, { id: journey.id }),
      edit("zones", setRequirements, { requirements: { ...design.requirements, zones: 2 + random.below(2) } }),
    );
  }
  return pick(edits);
}

/** Returns a change that a user could make in the text. Some leave a line invalid. */
export function randomTextEdit(
  { text, items }: TextView,
  random: Random,
): { from: number; to: number; insert: string } {
  const pick = pickWith(random);
  const at = pick(items.filter(({ table }) => table === "nodes"))?.at ?? { from: 0, to: 0 };
  const name = text.slice(at.from, at.to) || "api";
  const end = { from: text.length, to: text.length };
  const { 0: line = "", index = 0 } = pick(text.matchAll(/^[^{}\n]+$/gm)) ?? {};
  const count = pick(text.matchAll(/(?<= x)\d+|\d+(?=k?\/s)/g));
  return pick([
    { ...end, insert: `\n${name} -> ${pick(["fraud check x3", "audit  db: on write", "thumbs (s3)"])}` },
    { ...end, insert: `\nbots ${1 + random.below(90)}/s -> ${name}` },
    { ...at, insert: pick(["catalog", "user db", "edge cache"]) },
    { from: index, to: index, insert: `# comment ${random.below(1000)}\n` },
    { from: index, to: index + line.length, insert: "" },
    { from: index, to: index + line.length, insert: line.replace(/->[^>]*$/, "->") },
    count ? { from: count.index, to: count.index + count[0].length, insert: "7" } : { ...end, insert: "\n" },
  ]);
}
