import { catalog } from "#library/catalog.ts";
import { groupBy, keyBy } from "#src/core/util/collections.ts";
import { inSentence } from "#src/core/util/format.ts";
import type { ImportedComponent, ImportedGraph } from "../../import/imported-graph.ts";
import { resolveKind } from "../../import/resolve-kind.ts";
import { stemOf } from "./split-label.ts";
import { drawnRoleOf } from "./type-clues.ts";

export const unlabeledName = "Unlabeled shape";

const userFrame = /\b(?:users|clients|actors|roles|personas|people|devices)$|^client (?:layer|tier)$/i;
const externalFrame = /^(?:external|(?:third|3rd).party)(?: (?:api|service|system|provider|integration)s)?$/i;
const frontendName = /\b(?:front.?end|ui|spa|web ?(?:app|site|application)|portal|browser|mobile app)\b/i;
/** This many members show what a group contains. */
const maxMembers = 20;

/** Guesses the types that no label or icon gives from each component's frame and neighbors, and names unlabeled shapes. */
export function guessFromPosition(graph: ImportedGraph): ImportedGraph {
  const nodes = graph.components
    .filter(({ skipped }) => skipped === undefined)
    .map((one) => ({ ...one, ...resolveKind(one) }))
    .map((one) => ({ ...one, role: drawnRoleOf(one.kind), isFrontend: frontendName.test(one.name) }));
  const byKey = keyBy(nodes, (node) => node.key);
  const members = groupBy(nodes, ({ parent }) => parent);
  const expand = (key: string) => members.get(key)?.slice(0, maxMembers) ?? byKey.get(key) ?? [];
  const calls = graph.connections
    .filter(({ isDisplayOnly }) => !isDisplayOnly)
    .flatMap((one) => (one.isUndirected ? [one, { source: one.target, target: one.source }] : one));
  const [incoming, outgoing] = [groupBy(calls, ({ target }) => target), groupBy(calls, ({ source }) => source)];
  const hasStore = nodes.some(({ role }) => role === "store");

  const guess = ({ key, name, parent = "" }: ImportedComponent): readonly [kind: string, reason: string] | null => {
    const named = byKey.get(key)?.kind;
    // "DB Jobs" stores jobs, but "DB writer" is a worker.
    if (named === "worker" && /^(?:db|database)\W+\w+(?<![eo]rs?)$/i.test(name) && !outgoing.has(key))
      return ["relational-database", "Its name starts with a word for a database, and it calls nothing"];
    if (named !== "undecided") return null;
    const callers = (incoming.get(key) ?? []).flatMap(({ source }) => expand(source));
    const targets = new Set((outgoing.get(key) ?? []).flatMap(({ target }) => expand(target)));
    const onlyCalls = (test: (node: (typeof nodes)[number]) => boolean) => targets.size > 0 && [...targets].every(test);
    const isCalledBy = (role: string) => callers.length > 0 && callers.every((caller) => caller.role === role);
    const isUncalled = callers.length === 0 && !incoming.has(parent);
    const frame = byKey.get(parent)?.name ?? "";
    if (userFrame.test(frame) && isUncalled && onlyCalls(({ role }) => role === "server" || role === "router"))
      return ["client", `It's in ${frame}, and nothing calls it`];
    if (isUncalled && onlyCalls(({ isFrontend }) => isFrontend)) return ["client", "It only calls a frontend"];
    if (externalFrame.test(frame) && !isUncalled && targets.size === 0) return ["external-api", `It's in ${frame}`];
    if (name !== unlabeledName) return null;
    if (isUncalled && targets.size === 1) return ["client", "Nothing calls it"];
    if (isCalledBy("server") && onlyCalls(({ kind }) => kind === "worker")) return ["queue", "It feeds only workers"];
    const servers = [...targets].filter((one) => one.role === "server" && one.name !== unlabeledName);
    if (servers.length > 1 && new Set(servers.map((one) => stemOf(one.name))).size === 1)
      return ["load-balancer", "It fans out to equal servers"];
    if (isCalledBy("source") && onlyCalls(({ role }) => role === "router"))
      return ["internet-gateway", "It's between the clients and the entry point"];
    if (isCalledBy("broker")) return ["worker", "It only receives messages"];
    if (!hasStore && targets.size === 0 && isCalledBy("server") && !callers.some(({ isFrontend }) => isFrontend))
      return ["relational-database", "Requests end here, and the diagram has no other data store"];
    return ["service", "It has no label or known icon"];
  };
  const components = graph.components.map((one): ImportedComponent => {
    const guessed = one.kind === undefined ? guess(one) : null;
    if (guessed === null) return one;
    const [kind, reason] = guessed;
    const name = one.name === unlabeledName ? `Unlabeled ${inSentence(catalog.get(kind)?.title ?? kind)}` : one.name;
    return { ...one, name, kind, kindGuess: { reason } };
  });
  return { ...graph, components };
}
