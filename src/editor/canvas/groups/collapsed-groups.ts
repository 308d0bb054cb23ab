import { GroupCard } from "./group-card.tsx";
import { keepSelectionVisible } from "./keep-selection-visible.ts";
import { MergedEdge } from "./merged-edge.tsx";
import { toggleGroups } from "./toggle-groups.ts";

/** Everything that only designs with collapsed groups need. It loads on demand, through `lazy-groups.tsx`. */
export const collapsedGroups = { GroupCard, MergedEdge, keepSelectionVisible, toggleGroups } as const;
