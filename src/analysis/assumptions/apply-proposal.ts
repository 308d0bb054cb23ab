import { kindDirectory as kinds } from "#library/catalog.ts";
import type { Proposal } from "#src/analysis/inference/propose-connections.ts";
import type { CommandResult } from "#src/core/design/commands/command-result.ts";
import { addEdge } from "#src/core/design/commands/edge-commands.ts";
import { reverseEdge } from "#src/core/design/commands/rewire-commands.ts";
import type { Design } from "#src/core/design/document.ts";
import { nextId } from "#src/core/design/ids.ts";

export function applyProposal(
  design: Design,
  proposal: Pick<Proposal, "source" | "target" | "reverses">,
): CommandResult {
  if (proposal.reverses !== undefined) return reverseEdge(design, { id: proposal.reverses.record.id, kinds });
  const [source, target] = [proposal.source.record.id, proposal.target.record.id];
  return addEdge(design, { edge: { id: nextId(design, `${source}-to-${target}`), source, target, guessed: {} } });
}
