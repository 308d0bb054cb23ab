import { kindDirectory } from "#library/catalog.ts";
import { invalidCallReason } from "#src/core/design/commands/call-validation.ts";
import { renameEdge } from "#src/core/design/commands/rename-edge.ts";
import { setDrawnOnly } from "#src/core/design/commands/set-drawn-only.ts";
import { setEdgeSetting } from "#src/core/design/commands/set-edge-setting.ts";
import { setRange } from "#src/core/design/commands/set-range.ts";
import type { Design, DesignEdge } from "#src/core/design/document.ts";
import { edgeSettingFields, settingsByJourney } from "#src/core/design/edge-settings.ts";
import { isGuessed } from "#src/core/design/guesses.ts";
import { nodeName } from "#src/core/design/names.ts";
import { callsFrom } from "#src/core/design/queries.ts";
import { edgeNumberOf } from "#src/core/design/ranges.ts";
import { formatEdgeCondition } from "#src/core/metrics/format-condition.ts";
import type { EdgeReport } from "#src/core/results/analysis-report.ts";
import { formatNumber, inSentence } from "#src/core/util/format.ts";
import { GuessMark } from "#src/editor/shared/guess-mark.tsx";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { SwitchField } from "#src/editor/widgets/switch-field.tsx";
import { TextField } from "#src/editor/widgets/text-field.tsx";
import { AnalysisErrors } from "./analysis-errors.tsx";
import { EdgeMetricList } from "./edge-metric-list.tsx";
import { EdgeOrder } from "./edge-order.tsx";
import { EdgeInspectorSummary } from "./edge-summary.tsx";
import styles from "./inspector.module.css";
import { PerJourneySetting } from "./per-journey-setting.tsx";
import { SettingsForm } from "./settings-form.tsx";

interface EdgeInspectorProps {
  readonly design: Design;
  readonly edge: DesignEdge;
}

export function EdgeInspector({ design, edge }: EdgeInspectorProps) {
  const { run } = useSessionCommands();
  const report = useSession((state) => state.report?.edges.find(({ id }) => id === edge.id));
  const edgeName = `${nodeName(design, edge.source)} → ${nodeName(design, edge.target)}`;
  const reason = edge.drawnOnly === true ? invalidCallReason(design, edge, kindDirectory) : null;
  return (
    <>
      <EdgeInspectorSummary design={design} edge={edge} />
      <div className={styles["page"]}>
        <section className={styles["section"]} data-block="settings">
          <TextField
            label="Label"
            value={edge.name ?? ""}
            placeholder="none"
            onCommit={(name) => run(`Label ${edgeName}`, renameEdge, { id: edge.id, name })}
          />
          <SwitchField
            label="Display only"
            hint={
              edge.drawnOnly === true
                ? (reason ??
                  (isGuessed(edge, "drawnOnly")
                    ? "Guessed to be a reply, so it carries no traffic."
                    : "Carries no traffic. Use it for a push or a reply."))
                : undefined
            }
            checked={edge.drawnOnly === true}
            disabled={reason !== null}
            onChange={(drawnOnly) =>
              run(drawnOnly ? `Make ${edgeName} display-only` : `Route traffic over ${edgeName}`, setDrawnOnly, {
                id: edge.id,
                drawnOnly,
                kinds: kindDirectory,
              })
            }
          />
        </section>
        {edge.drawnOnly === true ? null : <CallSettings design={design} edge={edge} edgeName={edgeName} />}
        <AnalysisErrors design={design} id={edge.id} />
        {report === undefined ? null : (
          <section className={styles["section"]}>
            <EdgeMetricList report={report} edgeName={edgeName} />
          </section>
        )}
      </div>
    </>
  );
}

function CallSettings({ design, edge, edgeName }: EdgeInspectorProps & { readonly edgeName: string }) {
  const { run } = useSessionCommands();
  const report = useSession((state) => state.report?.edges.find(({ id }) => id === edge.id));
  const settings = edge.settings ?? {};
  const isPerJourney = (name: string): boolean =>
    settingsByJourney.includes(name) && typeof settings[name] === "object";
  return (
    <>
      <SettingsForm
        fields={edgeSettingFields.filter(({ name }) => !isPerJourney(name))}
        values={settings}
        guessed={edge.guessed}
        inferred={inferredSettings(design, edge, report)}
        ranges={{
          bySetting: edge.ranges,
          likelyOf: (field) => edgeNumberOf(settings, field.name),
          onChange: (field, range) =>
            run(
              `Set ${inSentence(field.title)} range of ${edgeName}`,
              setRange,
              { of: "edges", id: edge.id, key: field.name, range, kinds: kindDirectory },
              `${edge.id} ${field.name} range`,
            ),
        }}
        onChange={(field, value) =>
          run(
            `Set ${inSentence(field.title)} of ${edgeName}`,
            setEdgeSetting,
            { id: edge.id, key: field.name, value },
            `${edge.id} ${field.name}`,
          )
        }
      />
      {isPerJourney("calls") && isGuessed(edge, "calls") ? (
        <p className={styles["guessed"]}>
          <GuessMark />
          Calls by journey are guessed.
        </p>
      ) : null}
      <PerJourneySetting design={design} edge={edge} setting="calls" />
      <PerJourneySetting design={design} edge={edge} setting="work" />
      <EdgeOrder design={design} edge={edge} />
    </>
  );
}

/** Returns placeholder text for the values that the analysis infers for unset connection settings. */
function inferredSettings(
  design: Design,
  edge: DesignEdge,
  report: EdgeReport | undefined,
): ReadonlyMap<string, string> {
  const callIndex = callsFrom(design, edge.source).findIndex(({ id }) => id === edge.id);
  const inferred = new Map([
    ["order", `${callIndex} (by position)`],
    ["operation", "Same as the incoming request"],
    ["handshake", "None"],
    ["newConnectionRatio", edge.settings?.["connectionPool"] === undefined ? "100 (no pool)" : "0 (pooled)"],
  ]);
  if (report === undefined) return inferred;
  inferred.set("mode", `Inferred: ${report.mode}`);
  inferred.set("condition", `Inferred: ${formatEdgeCondition(design, report)}`);
  inferred.set("networkMs", `Inferred: ${formatNumber(report.networkMs)}`);
  return inferred;
}
