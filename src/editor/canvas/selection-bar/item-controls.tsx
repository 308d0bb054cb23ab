import { ChevronDown, Plus } from "lucide-react";
import type { ReactElement, ReactNode } from "react";
import { catalog } from "#library/catalog.ts";
import { containerTypeOf, setContainerType } from "#src/analysis/editing/drawing/set-container-type.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { recordName } from "#src/core/design/names.ts";
import type { StyledItem } from "#src/core/design/style/item-style.ts";
import { toolNameOf } from "#src/editor/shared/components/node-creation.ts";
import { useInstances } from "#src/editor/shared/components/use-instances.ts";
import { renderKindIcon } from "#src/editor/shared/kind-assets.ts";
import { usePaneLayout } from "#src/editor/shared/pane-layout.ts";
import { showSettings } from "#src/editor/shared/show-settings.ts";
import { useIsReadOnly, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { Stepper } from "#src/editor/widgets/fields/stepper.tsx";
import { Menu } from "#src/editor/widgets/menu.tsx";
import { useCanvasTools } from "../canvas-context.ts";
import { containerTypes } from "../insert/drawn-types.ts";
import { openKindPicker } from "../keyboard/focused-canvas-actions.ts";
import { chooseNextDirection } from "../placement/placement-area.ts";
import styles from "./selection-bar.module.css";

/** The controls for one item. Those that the inspector also has appear only while the pane is closed. */
export function ItemControls({ item }: { readonly item: StyledItem }): ReactElement {
  const session = useSessionCommands();
  const { isRightFolded } = usePaneLayout();
  const isReadOnly = useIsReadOnly();
  const hasSettings = isRightFolded && !("type" in item || "shape" in item);
  return (
    <>
      {isReadOnly ? null : typeControls(item, isRightFolded)}
      {hasSettings ? (
        <Button
          size="small"
          variant="quiet"
          className={styles["settings"]}
          onClick={() => showSettings(session, "kind" in item ? "nodes" : "edges", item.id)}
        >
          Settings
        </Button>
      ) : null}
    </>
  );
}

function typeControls(item: StyledItem, isPaneClosed: boolean): ReactNode {
  if ("source" in item) return null;
  const containerType = containerTypeOf(item);
  if (containerType !== null) return <ContainerTypeButton id={item.id} current={containerType} />;
  if (!("kind" in item)) return null;
  if (item.shape !== undefined) return <KindButton node={item}>Type</KindButton>;
  return isPaneClosed ? <ComponentControls node={item} /> : null;
}

function ContainerTypeButton({ id, current }: { readonly id: string; readonly current: string }): ReactElement {
  const session = useSessionCommands();
  const items = containerTypes.map(({ title, Icon, tool }) => ({
    id: title,
    label: title,
    icon: <Icon />,
    checked: toolNameOf(tool) === current,
    onSelect: () => session.runOrNotify(`Change to ${title}`, setContainerType, { id, type: toolNameOf(tool) }),
  }));
  const title = items.find(({ checked }) => checked)?.label;
  return <Menu trigger={menuButton(`Container type: ${title}`, title)} items={items} />;
}

function ComponentControls({ node }: { readonly node: DesignNode }): ReactElement {
  const tools = useCanvasTools();
  return (
    <>
      <span className={styles["ownSettings"]}>
        <KindButton node={node}>{renderKindIcon(node.kind, 14)}</KindButton>
        <Instances node={node} />
      </span>
      <Button
        size="small"
        variant="quiet"
        icon={<Plus />}
        aria-keyshortcuts="Control+ArrowRight"
        onClick={() =>
          tools.canvas.setState({ next: { from: node.id, placement: chooseNextDirection(tools, node.id) } })
        }
      >
        Add next
      </Button>
    </>
  );
}

function KindButton({ node, children }: { readonly node: DesignNode; readonly children: ReactNode }): ReactElement {
  const tools = useCanvasTools();
  const label = `Component type: ${node.shape ? "None" : catalog.get(node.kind)?.title}`;
  return menuButton(label, children, () => openKindPicker(tools, node.id));
}

function menuButton(label: string, content: ReactNode, onClick?: () => void): ReactElement {
  return (
    <Button size="small" variant="quiet" aria-label={label} title={label} onClick={onClick}>
      {content} <ChevronDown />
    </Button>
  );
}

function Instances({ node }: { readonly node: DesignNode }) {
  const instances = useInstances(node);
  return instances === null ? null : (
    <span className={styles["instances"]}>
      Instances
      <Stepper
        itemName="instance"
        ownerName={recordName(node)}
        value={instances.count}
        valueText={instances.isHidden ? "auto" : undefined}
        onChange={instances.set}
      />
    </span>
  );
}
