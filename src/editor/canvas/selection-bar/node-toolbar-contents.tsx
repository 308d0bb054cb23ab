import { ChevronDown, Ellipsis, Plus } from "lucide-react";
import { catalog } from "#library/catalog.ts";
import { setHighlight } from "#src/core/design/commands/style-commands.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import type { Color } from "#src/core/design/style/style.ts";
import { useInstances } from "#src/editor/shared/components/use-instances.ts";
import { useKindMenu } from "#src/editor/shared/components/use-kind-menu.ts";
import { kindIcons } from "#src/editor/shared/kind-assets.ts";
import { useDesign, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { ColorPicker } from "#src/editor/widgets/fields/color-picker.tsx";
import { Stepper } from "#src/editor/widgets/fields/stepper.tsx";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import { Menu } from "#src/editor/widgets/menu.tsx";
import { Popover } from "#src/editor/widgets/popover.tsx";
import { useCanvasTools } from "../canvas-context.ts";
import { isContainerKind } from "../canvas-store.ts";
import { chooseNextDirection } from "../placement/placement-area.ts";
import styles from "./selection-bar.module.css";

/** Toolbar controls for one node: type, instance count, color, next component, and the context menu. */
export function NodeToolbarContents({ node }: { readonly node: DesignNode }) {
  const tools = useCanvasTools();
  const { canvas } = tools;
  return (
    <>
      <span className={styles["ownSettings"]}>
        <KindButton node={node} />
        <Instances node={node} />
        <ColorButton node={node} />
      </span>
      {isContainerKind(node.kind) ? null : (
        <Button
          size="small"
          variant="quiet"
          icon={<Plus />}
          aria-keyshortcuts="Control+ArrowRight"
          onClick={() => canvas.setState({ next: { from: node.id, placement: chooseNextDirection(tools, node.id) } })}
        >
          Add next
        </Button>
      )}
      <IconButton
        label="More"
        size="small"
        icon={<Ellipsis />}
        onClick={({ currentTarget }) => {
          const { left: x, bottom: y } = currentTarget.getBoundingClientRect();
          canvas.setState({ menu: { point: { x, y: y + 4 }, on: { type: "node", id: node.id } } });
        }}
      />
    </>
  );
}

function KindButton({ node }: { readonly node: DesignNode }) {
  const design = useDesign();
  const kinds = useKindMenu(design, node);
  const Icon = kindIcons.get(node.kind);
  const title = catalog.get(node.kind)?.title ?? node.kind;
  return (
    <Menu
      trigger={
        <Button size="small" variant="quiet" aria-label={`Component type: ${title}`} icon={Icon && <Icon size={14} />}>
          <span className={styles["kind"]}>{title}</span> <ChevronDown />
        </Button>
      }
      items={kinds}
    />
  );
}

function Instances({ node }: { readonly node: DesignNode }) {
  const instances = useInstances(node);
  return instances === null ? null : (
    <span className={styles["instances"]}>
      Instances
      <Stepper
        itemName="instance"
        ownerName={node.name ?? node.id}
        value={instances.count}
        valueText={instances.isHidden ? "auto" : undefined}
        onChange={instances.set}
      />
    </span>
  );
}

function ColorButton({ node }: { readonly node: DesignNode }) {
  const session = useSessionCommands();
  const color = node.highlight ?? null;
  const applyHighlight = (next: Color | null) =>
    session.runOrNotify(next === null ? "Remove highlight" : `Highlight in ${next}`, setHighlight, {
      ids: [node.id],
      color: next,
    });
  return (
    <Popover
      label="Color"
      trigger={
        <Button
          size="small"
          variant="quiet"
          icon={<span className={styles["swatch"]} data-colour={color ?? undefined} />}
        >
          Color
        </Button>
      }
    >
      <ColorPicker label="Highlight" value={color} onChange={applyHighlight} />
    </Popover>
  );
}
