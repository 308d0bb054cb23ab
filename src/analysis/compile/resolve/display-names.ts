import { recordName } from "#src/core/design/names.ts";
import type { ResolvedEdge, ResolvedNode } from "./resolved-design.ts";

export const nameOf = ({ node }: ResolvedNode): string => recordName(node);

/** Describes an edge by its endpoints, because users don't see edge IDs. */
export const describeEdgeCalls = ({ source, target }: ResolvedEdge): string =>
  `calls from ${nameOf(source)} to ${nameOf(target)}`;
