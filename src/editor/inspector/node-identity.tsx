import { BookOpen, MessageCircleQuestionMark, Replace, SlidersHorizontal } from "lucide-react";
import { type JSX, useState } from "react";
import { productChoicesOf, productOfPreset, productsInName, productsOf } from "#src/core/appearance/products-of.ts";
import type { ComponentKind } from "#src/core/component-api/kind.ts";
import { shardingSettings } from "#src/core/component-api/sharding.ts";
import { setReason } from "#src/core/design/commands/decision-commands.ts";
import { setProduct } from "#src/core/design/commands/node-commands.ts";
import type { Design, DesignNode, JsonValue, Settings } from "#src/core/design/document.ts";
import { presetOf } from "#src/core/metrics/definitions/matching-preset.ts";
import { defaultNodeName } from "#src/editor/shared/components/node-creation.ts";
import { applyPreset, renameKeepingProduct } from "#src/editor/shared/components/product-commands.ts";
import { useKindMenu } from "#src/editor/shared/components/use-kind-menu.ts";
import { showDrill } from "#src/editor/ui-store/pane-slices.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import { TextField } from "#src/editor/widgets/fields/text-field.tsx";
import { Menu, MenuEntries, type MenuEntry } from "#src/editor/widgets/menu.tsx";
import { FieldRow } from "./field-row.tsx";
import styles from "./inspector.module.css";
import { InspectorGroup } from "./inspector-group.tsx";
import { KindPageDialog } from "./kind-page-dialog.tsx";
import { ConfidenceBadge } from "./setting-help-popover.tsx";

interface NodeProps {
  readonly design: Design;
  readonly node: DesignNode;
  readonly kind: ComponentKind;
}

/** Edits a component's name, product, type, and preset, and opens the type's reference page. */
export function NodeIdentity({ design, node, kind }: NodeProps): JSX.Element {
  const { run } = useSessionCommands();
  const [isPageOpen, setPageOpen] = useState(false);
  const presets = usePresetMenu(node, kind);
  return (
    <InspectorGroup title="Name and type" summary={presets.length === 0 ? kind.title : `${kind.title}, presets`}>
      <FieldRow isWide>
        <TextField
          label="Name"
          value={node.name ?? ""}
          placeholder={node.id}
          ifEmpty={() => defaultNodeName(design, node.id)}
          onCommit={(name, oldName) => run("Rename", renameKeepingProduct, { id: node.id, name, oldName })}
        />
      </FieldRow>
      <ProductField node={node} kind={kind} />
      <div className={styles["actions"]}>
        <KindMenuButton design={design} node={node} label="Change type" />
        {presets.length === 0 ? null : (
          <Menu
            trigger={
              <Button size="small" icon={<SlidersHorizontal />}>
                Presets
              </Button>
            }
            items={presets}
          />
        )}
        <Button size="small" icon={<BookOpen />} onClick={() => setPageOpen(true)}>
          How it's modeled
        </Button>
      </div>
      <PresetNote node={node} kind={kind} />
      <KindPageDialog kind={kind} open={isPageOpen} onClose={() => setPageOpen(false)} />
    </InspectorGroup>
  );
}

function ProductField({ node, kind }: Omit<NodeProps, "design">): JSX.Element | null {
  const { run } = useSessionCommands();
  const [current] = productsOf(node, kind);
  const known = productChoicesOf(kind);
  const products = current === undefined || known.includes(current) ? known : [current, ...known];
  if (products.length === 0) return null;
  const isNamed = productsInName(node.name ?? node.id, kind).length > 0;
  return (
    <FieldRow isWide note={isNamed ? "from the name" : "logo only"}>
      <SelectField
        label="Product"
        value={current ?? ""}
        options={[{ value: "", label: "None" }, ...products.map((value) => ({ value, label: value }))]}
        disabled={isNamed}
        onChange={(product) =>
          run(`Set product of ${node.name ?? node.id}`, setProduct, { id: node.id, product: product || null })
        }
      />
    </FieldRow>
  );
}

export function KindMenuButton({
  design,
  node,
  label,
}: Omit<NodeProps, "kind"> & { readonly label: string }): JSX.Element {
  return (
    <Menu
      trigger={
        <Button size="small" icon={<Replace />}>
          {label}
        </Button>
      }
      items={<KindEntries design={design} node={node} />}
    />
  );
}

/** Mounts only while the menu is open, because it tries every component type on the design. */
function KindEntries({ design, node }: Omit<NodeProps, "kind">): JSX.Element {
  return <MenuEntries entries={useKindMenu(design, node)} />;
}

export function NodeRationale({ design, node, kind }: NodeProps): JSX.Element {
  const session = useSessionCommands();
  const saveReason = (reason: string): string | null =>
    session.run(`Edit rationale for ${node.name ?? node.id}`, setReason, { id: node.id, reason });
  const note = [...design.annotations.values()].find(({ pinnedTo, text }) => pinnedTo === node.id && text)?.text;
  return (
    <InspectorGroup title="Rationale" summary={node.reason || "Not set"}>
      <TextField
        label="Why is this component needed? Cite a metric."
        multiline
        value={node.reason ?? ""}
        placeholder="Without this component…"
        onCommit={saveReason}
      />
      <div className={styles["actions"]}>
        {note === undefined || node.reason ? null : (
          <Button size="small" onClick={() => saveReason(note)}>
            Use text from pinned note
          </Button>
        )}
        {kind.role === "source" ? null : (
          <Button
            size="small"
            icon={<MessageCircleQuestionMark />}
            onClick={() => showDrill(session, { page: "answers", node: node.id, extent: null })}
          >
            Open failure drill
          </Button>
        )}
      </div>
    </InspectorGroup>
  );
}

/** Names the preset that a component's settings match, and cites the source of its values. */
function PresetNote({ node, kind }: { readonly node: DesignNode; readonly kind: ComponentKind }) {
  const preset = presetOf(node, kind);
  if (preset === null) return null;
  const { title, source } = preset;
  return (
    <p className={styles["quiet"]}>
      Preset for {title}: <ConfidenceBadge source={source} /> {source.text}
      {source.date === undefined ? null : ` (${source.date})`}
    </p>
  );
}

/** Returns menu entries for a component type's presets, such as products and instance sizes. */
function usePresetMenu(node: DesignNode, kind: ComponentKind | undefined): readonly MenuEntry[] {
  const session = useSessionCommands();
  return (kind?.presets ?? []).map(({ title, settings }) => ({
    id: title,
    label: title,
    onSelect: () => {
      const error = session.run(`Use ${title} for ${node.name ?? node.id}`, applyPreset, {
        id: node.id,
        settings: { ...topologySettingsOf(node), ...plainSettings(settings) },
        product: kind && productOfPreset(title, kind),
      });
      if (error !== null) session.notify("problem", error);
    },
  }));
}

/** A preset replaces the other settings, but choosing a machine size must not undo the sharding. */
function topologySettingsOf({ settings = {} }: DesignNode): Settings {
  return Object.fromEntries(Object.entries(settings).filter(([name]) => Object.hasOwn(shardingSettings, name)));
}

/** Keeps only primitive values. The command validates them like any other settings. */
function plainSettings(settings: Readonly<Record<string, unknown>>): Settings {
  const plain = Object.entries(settings).filter(
    (entry): entry is [string, JsonValue & (string | number | boolean | null)] =>
      entry[1] === null || ["string", "number", "boolean"].includes(typeof entry[1]),
  );
  return Object.fromEntries(plain);
}
