import { BookOpen, MessageCircleQuestionMark, Replace } from "lucide-react";
import { type JSX, useRef, useState } from "react";
import { setDescription } from "#src/analysis/editing/drawing/resize-item.ts";
import type { ComponentKind } from "#src/core/component-api/kind.ts";
import { presetOf } from "#src/core/component-api/matching-preset.ts";
import { setReason } from "#src/core/design/commands/decision-commands.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { recordName } from "#src/core/design/names.ts";
import { allAnnotations } from "#src/core/design/views/view.ts";
import { applyKindFromName } from "#src/editor/shared/components/apply-kind-from-name.ts";
import { KindList } from "#src/editor/shared/components/kind-list.tsx";
import { defaultNodeName, hasDefaultName } from "#src/editor/shared/components/node-creation.ts";
import { renameKeepingProduct } from "#src/editor/shared/components/product-commands.ts";
import { showDrill } from "#src/editor/ui-store/pane-slices.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { TextField } from "#src/editor/widgets/fields/text-field.tsx";
import { Popover } from "#src/editor/widgets/popover.tsx";
import { FieldRow } from "./field-row.tsx";
import styles from "./inspector.module.css";
import { InspectorGroup } from "./inspector-group.tsx";
import { KindPageDialog } from "./kind-page-dialog.tsx";
import { ConfidenceBadge } from "./setting-help-popover.tsx";

export interface NodeProps {
  readonly design: Design;
  readonly node: DesignNode;
  readonly kind: ComponentKind;
}

/** Edits a component's name and type, and opens the type's reference page. */
export function NodeIdentity({ design, node, kind }: NodeProps): JSX.Element {
  const session = useSessionCommands();
  const [isPageOpen, setPageOpen] = useState(false);
  /** The ID of the component that is getting its first name. */
  const newId = useRef<string | null>(null);
  function rename(name: string, oldName: string): string | null {
    if (hasDefaultName(design, node.id) && node.name === oldName) newId.current = node.id;
    return session.run("Rename", renameKeepingProduct, { id: node.id, name, oldName });
  }
  function applyFirstName(): void {
    const id = newId.current;
    newId.current = null;
    // Change the type in a separate undo step, so that undoing it keeps the name.
    if (id !== null) queueMicrotask(() => applyKindFromName(session, id, true));
  }
  return (
    <InspectorGroup title="Name and type" summary={kind.title}>
      <FieldRow isWide>
        <TextField
          label="Name"
          value={node.name ?? ""}
          placeholder={node.id}
          ifEmpty={() => defaultNodeName(design, node.id)}
          onCommit={rename}
          onLeave={applyFirstName}
        />
      </FieldRow>
      {kind.isContainer ? null : <DescriptionField node={node} />}
      <div className={styles["actions"]}>
        <KindButton node={node} label="Change type" />
        <Button size="small" icon={<BookOpen />} onClick={() => setPageOpen(true)}>
          How it's modeled
        </Button>
      </div>
      <PresetNote node={node} kind={kind} />
      {isPageOpen && <KindPageDialog kind={kind} onClose={() => setPageOpen(false)} />}
    </InspectorGroup>
  );
}

export function DescriptionField({ node }: Pick<NodeProps, "node">): JSX.Element {
  const { run } = useSessionCommands();
  return (
    <TextField
      label="Description"
      multiline
      value={node.description ?? ""}
      onCommit={(text) => run("Edit description", setDescription, { id: node.id, text })}
    />
  );
}

export function KindButton({ node, label }: { readonly node: DesignNode; readonly label: string }): JSX.Element {
  const [isOpen, setOpen] = useState(false);
  const trigger = (
    <Button size="small" icon={<Replace />}>
      {label}
    </Button>
  );
  return (
    <Popover label={`Component type of ${recordName(node)}`} trigger={trigger} open={isOpen} onOpenChange={setOpen}>
      <KindList node={node} onClose={() => setOpen(false)} />
    </Popover>
  );
}

export function NodeRationale({ design, node, kind }: NodeProps): JSX.Element {
  const session = useSessionCommands();
  const saveReason = (reason: string): string | null =>
    session.run(`Edit rationale for ${recordName(node)}`, setReason, { id: node.id, reason });
  const note = allAnnotations(design).find(({ pinnedTo, text }) => pinnedTo === node.id && text)?.text;
  return (
    <InspectorGroup title="Rationale" summary={node.reason || "Not set"} isEmpty={!node.reason}>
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

/** Names the preset or product that a component's settings match, and cites the source of its values. */
function PresetNote({ node, kind }: Omit<NodeProps, "design">) {
  const preset = presetOf(node, kind) ?? kind.deployment(node.settings)?.product ?? null;
  if (preset === null) return null;
  const { title, source } = preset;
  return (
    <p className={styles["quiet"]}>
      Source for {title}: <ConfidenceBadge source={source} /> {source.text}
      {source.date === undefined ? null : ` (${source.date})`}
    </p>
  );
}
