import { catalog } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import { edgeSettingFields } from "#src/core/design/edge-settings.ts";
import { nodeName } from "#src/core/design/names.ts";
import { commonFieldTitles } from "#src/core/findings/evaluation/missing-settings-risk.ts";
import type { MissingSetting } from "#src/core/results/analysis-report.ts";
import { showSettings } from "#src/editor/shared/show-settings.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import pane from "../pane.module.css";
import risks from "./risks.module.css";

/** Lists the missing settings that a finding depends on. Each one opens in the inspector. */
export function MissingSettings({ missing }: { readonly missing: readonly MissingSetting[] }) {
  const session = useSessionCommands();
  const design = useSession((state) => state.design);
  if (missing.length === 0) return null;
  return (
    <div>
      <p className={risks["aside"]}>Missing settings</p>
      <ul>
        {missing.map(({ of, setting }) => (
          <li key={`${of} ${setting}`}>
            <button
              type="button"
              className={pane["place"]}
              onClick={() => showSettings(session, design.edges.has(of) ? "edges" : "nodes", of)}
            >
              {formatSettingTitle(design, of, setting)}
            </button>
          </li>
        ))}
      </ul>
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
  const form = catalog.get(design.nodes.get(id)?.kind ?? "")?.form ?? [];
  return `${form.find(({ name }) => name === setting)?.title ?? commonFieldTitles[setting] ?? setting} of ${nodeName(design, id)}`;
}
