import type { ResolvedEdge } from "#src/analysis/compile/resolve/resolved-design.ts";
import { routableEdges } from "#src/analysis/paths/pass-through-path.ts";
import { withField } from "#src/core/design/commands/command-result.ts";
import type { Design } from "#src/core/design/document.ts";
import type { RouteCall } from "#src/core/design/route.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { edgeIdsOf } from "./route-marks.ts";

type Calls = readonly RouteCall[];

/** Returns a caller's connections to the other members of the set that a connection leads to. */
export function edgesToPeers(design: Design, edgeId: string): readonly string[] {
  const edges = routableEdges(design, design.edges.get(edgeId)?.source ?? "");
  const own = edges.find(({ edge }) => edge.id === edgeId);
  if (own?.setCall === undefined || own.set === undefined) return [];
  const peers = edges.filter((other) => other !== own && other.set === own.set);
  return peers.map(({ edge }) => edge.id);
}

function edgesToReplicas(edges: readonly ResolvedEdge[], call: RouteCall): readonly string[] {
  const own = edges.find(({ edge }) => edge.id === call.edge);
  const replicas = edges.filter(({ target, primary }) => primary === own?.target && primary !== target);
  return replicas.map(({ edge }) => edge.id);
}

export interface OpenList {
  readonly design: Design;
  readonly caller: string;
  /** IDs of the connections that the list neither lists nor skips. */
  readonly open: readonly string[];
  /** The calls that the journey would make without the list. */
  readonly unlisted: Calls;
}

/**
 * A call to one member of a set is a call to the set, unless the list decides about the others too. Returns the call
 * that's left for this member, and those of the others if they wouldn't join by themselves.
 */
export function divideSetCall({ design, caller, open, unlisted }: OpenList, call: RouteCall): Calls {
  if (call.overrides?.includes("calls") === true) return [call];
  const isOpen = (id: string): boolean => open.includes(id);
  const peers = edgesToPeers(design, call.edge).filter(isOpen);
  const replicas = edgesToReplicas(routableEdges(design, caller), call).filter(isOpen);
  const own = unlisted.find(({ edge }) => edge === call.edge);
  if (own !== undefined) return [peers.length === 0 ? call : withField(call, "calls", own.calls)];
  const isReadElsewhere = replicas.some((id) => edgeIdsOf(unlisted).includes(id));
  if (isReadElsewhere) return [{ condition: "write", ...call }];
  if (peers.length === 0 || call.calls !== undefined) return [call];
  const calls = roundToDigits(1 / (peers.length + 1), 12);
  const { condition, operation } = call;
  const shared = { calls, ...(condition && { condition }), ...(operation && { operation }) };
  return [{ ...call, calls }, ...peers.map((edge): RouteCall => ({ edge, ...shared, joined: true }))];
}
