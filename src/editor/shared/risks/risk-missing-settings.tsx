import { useState } from "react";
import { catalog } from "#library/catalog.ts";
import { commonFieldTitles } from "#src/analysis/risks/evaluation/missing-settings-risk.ts";
import type { Design } from "#src/core/design/document.ts";
import { edgeSettingFields } from "#src/core/design/edge-settings.ts";
import { nodeName } from "#src/core/design/names.ts";
import { kindOfNode } from "#src/core/design/queries.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import type { MissingSetting } from "#src/core/results/risk.ts";
import { useDesign, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { showSettings } from "../show-settings.ts";
import styles from "./risk-card.module.css";

const maxSettings = 5;

/** Lists the missing settings that a finding depends on. Each one opens in the inspector. */
export function RiskMissingSettings({ missing }: { readonly missing: readonly MissingSetting[] }) {
  const session = useSessionCommands();
  const design = useDesign();
  const [showsAll, setShowsAll] = useState(false);
  if (missing.length === 0) return null;
  const shown = showsAll ? missing : missing.slice(0, maxSettings);
  return (
    <div className={styles["settings"]}>
      <p>Set these for a precise result:</p>
      <ul>
        {shown.map(({ of, setting }) => (
          <li key={`${of} ${setting}`}>
            <button
              type="button"
              className={styles["link"]}
              onClick={() => showSettings(session, design.edges.has(of) ? "edges" : "nodes", ownerId(of), setting)}
            >
              {formatSettingTitle(design, of, setting)}
            </button>
          </li>
        ))}
      </ul>
      {shown.length === missing.length ? null : (
        <button type="button" className={styles["link"]} onClick={() => setShowsAll(true)}>
          Show all {missing.length}
        </button>
      )}
    </div>
  );
}

/** Formats a setting with its inspector label and owner, such as "Number of keys of Link cache". */
function formatSettingTitle(design: Design, id: string, setting: string): string {
  const edge = design.edges.get(id);
  if (edge !== undefined) {
    const title = edgeSettingFields.find(({ name }) => name === setting)?.title ?? setting;
    return `${title} from ${nodeName(design, edge.source)} to ${nodeName(design, edge.target)}`;
  }
  const form = kindOfNode(design, catalog, id)?.form ?? [];
  return `${form.find(({ name }) => name === setting)?.title ?? commonFieldTitles[setting] ?? setting} of ${nodeName(design, id)}`;
}
