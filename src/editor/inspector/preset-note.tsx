import type { ComponentKind } from "#src/core/component-api/kind.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { presetOf } from "#src/core/metrics/definitions/matching-preset.ts";
import styles from "./inspector.module.css";
import { ConfidenceBadge } from "./setting-help-popover.tsx";

/** Names the preset that a component's settings match, and cites the source of its values. */
export function PresetNote({ node, kind }: { readonly node: DesignNode; readonly kind: ComponentKind }) {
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
