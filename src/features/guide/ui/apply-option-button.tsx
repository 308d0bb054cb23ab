import { Plus } from "lucide-react";
import { kindDirectory } from "#library/catalog.ts";
import type { Command } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { idsOf } from "#src/core/util/collections.ts";
import { useAction, useDesign, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { Menu, type MenuEntry } from "#src/editor/widgets/menu.tsx";
import {
  addOptionNodes,
  applyOptionToNode,
  buildOptionFragment,
  findNodesForOption,
  getOptionBlueprint,
} from "#src/features/guide/model/selection/apply-option.ts";
import type { Answers, Option, Selection } from "#src/features/guide/model/selection/selection.ts";

interface ApplyOptionButtonProps {
  readonly selection: Selection;
  readonly option: Option;
  readonly answers: Answers;
}

/**
 * Applies a questionnaire option as one undo step: as new components, downstream of the selected component, or as
 * settings on an existing component.
 */
export function ApplyOptionButton({ selection, option, answers }: ApplyOptionButtonProps) {
  const session = useSessionCommands();
  const design = useDesign();
  const selected = useSession((state) => state.selectedNodes);
  const reveal = useAction("go-to-selection");
  const blueprint = getOptionBlueprint(selection, option);
  if (blueprint.nodes.length === 0) return null;

  function runAndSelect<Args>(label: string, command: Command<Args>, args: Args, existingId: string | null): void {
    const error = session.run(label, command, args);
    if (error !== null) {
      session.notify("problem", error);
      return;
    }
    const { nodes } = session.getDesign();
    const added = [...nodes.values()].filter(({ id, parent }) => !design.nodes.has(id) && parent === undefined);
    session.select(existingId === null ? idsOf(added) : [existingId], []);
    reveal?.action.run();
  }

  const addNodes = (source: string | null) => {
    const fragment = buildOptionFragment(option, blueprint, answers);
    runAndSelect(`Add ${option.title.toLowerCase()}`, addOptionNodes, { fragment, source }, null);
  };
  const [selectedId] = selected.size === 1 ? selected : [];
  const caller = selectedId === undefined ? undefined : design.nodes.get(selectedId);
  const entries: readonly MenuEntry[] = [
    ...(caller === undefined || kindDirectory.isContainer(caller.kind)
      ? []
      : [
          {
            id: "behind",
            label: `Add downstream of ${nodeName(design, caller.id)}`,
            onSelect: () => addNodes(caller.id),
          },
        ]),
    ...findNodesForOption(design, blueprint).map(({ id }) => ({
      id,
      label: `Apply to ${nodeName(design, id)}`,
      onSelect: () => {
        const label = `Use ${option.title.toLowerCase()} for ${nodeName(design, id)}`;
        runAndSelect(label, applyOptionToNode, { id, blueprint, answers }, id);
      },
    })),
  ];
  const button = (
    <Button size="small" icon={<Plus size={14} />} {...(entries.length === 0 ? { onClick: () => addNodes(null) } : {})}>
      Use option
    </Button>
  );
  return entries.length === 0 ? (
    button
  ) : (
    <Menu
      trigger={button}
      items={[{ id: "new", label: "Add to design", onSelect: () => addNodes(null) }, ...entries]}
    />
  );
}
