import { type ReactNode, useEffect, useMemo, useState } from "react";
import { diagramOf } from "#src/analysis/appearance/views/view-diagram.ts";
import { capitalize } from "#src/core/util/format.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import { loadLogos } from "#src/editor/shared/components/use-logo.ts";
import { useDesign, useIsRedacted, useSession } from "#src/editor/ui-store/use-session.ts";
import { Banner } from "#src/editor/widgets/banner.tsx";
import { optionsOf } from "#src/editor/widgets/fields/options.ts";
import { SegmentedControl } from "#src/editor/widgets/fields/segmented-control.tsx";
import { onResolved } from "#src/editor/widgets/schedule.ts";
import { type ExportInput, type Format, formats, type TableName, tableNames } from "#src/io/formats/formats.ts";
import { toFencedBlock } from "#src/io/formats/mermaid/write.ts";
import { describeExportError } from "../describe-export-error.ts";
import { shownDesignName } from "../shown-design-name.ts";
import { describeEmbedding, EmbedSwitch, useIncludes } from "./extra-switch.tsx";
import { TextExport } from "./file-tab.tsx";
import styles from "./share.module.css";
import { copyHandler, type ShareHandler } from "./share-buttons.tsx";
import { useFinishedReport, useUnfinishedNote } from "./use-finished-report.ts";
import { useViewChoice } from "./use-view-choice.tsx";

const tools = formats.map(({ extension, title }) => ({ value: extension, label: title }));
const tables = optionsOf(tableNames, capitalize);

const gitHubHandlers = (flowchart: string): Readonly<Record<string, ShareHandler>> => ({
  "Copy for GitHub": copyHandler(toFencedBlock(flowchart), "a Mermaid block for a README, an issue, or a pull request"),
});

async function writeWithNote(format: Format, input: ExportInput): Promise<{ text: string | null; note: string }> {
  const text = await format.write({ ...input, logos: await loadLogos(input.design) });
  if (text === null) return { text, note: `This format requires ${format.needs}.` };
  const losses = (await format.describeLosses?.(input)) ?? [];
  return { text, note: [`Not exported: ${format.loses}`, ...losses].join(" ") };
}

/** Exports the design to another tool's format. */
export function ToolsTab(): ReactNode {
  const [extension, setExtension] = useState(formats[0].extension);
  const format = formats.find((candidate) => candidate.extension === extension) ?? formats[0];
  const open = useDesign();
  const stored = useSession((state) => state.stored);
  const [chosen, viewField] = useViewChoice(format.views === "many");
  const [first = open] = chosen;
  const view = first.shown?.view;
  const name = shownDesignName(stored, { diagram: format.views === undefined ? open : first });
  const whole = useMemo(() => ({ ...open, name }), [open, name]);
  const diagrams = useMemo(() => chosen.map(({ shown }) => diagramOf(whole, shown?.view)), [whole, chosen]);
  const design = format.views === "one" ? diagramOf(whole, view) : whole;
  const report = useFinishedReport();
  const omitsAutoSizes = useIsRedacted();
  const isSketch = !useSession(shouldShowMetrics);
  const [table, setTable] = useState<TableName>("parts");
  const [output, setOutput] = useState({ text: null as string | null, extension, note: "" });
  const unfinishedNote = useUnfinishedNote(!isSketch || extension === "csv");
  // The elements of one view can't restore the design.
  const canEmbed = format.canEmbedDesign === true && design.shown === undefined;
  const embedDesign = useIncludes("design") && canEmbed;
  useEffect(() => {
    // The last text can have more than the user now wants to share.
    setOutput({ text: null, extension: format.extension, note: unfinishedNote ?? "" });
    if (unfinishedNote !== null) return;
    const input = { design, diagrams, report, table, omitsAutoSizes, isSketch, embedDesign };
    const written = writeWithNote(format, input).catch((error: unknown) => ({
      text: null,
      note: describeExportError(error),
    }));
    return onResolved(written, (result) => setOutput({ ...result, extension: format.extension }));
  }, [format, design, diagrams, report, table, omitsAutoSizes, isSketch, embedDesign, unfinishedNote]);
  return (
    <>
      <div className={styles["options"]}>
        <SegmentedControl label="Tool" value={extension} options={tools} onChange={setExtension} />
        {format.views !== undefined && viewField}
        {extension === "csv" && <SegmentedControl label="Table" value={table} options={tables} onChange={setTable} />}
      </div>
      <p>{format.preserves}</p>
      {format.views === undefined && view !== undefined && (
        <Banner tone="near" title="This format has every component, including those that the view hides" />
      )}
      {canEmbed && (
        <div className={styles["options"]}>
          <EmbedSwitch />
          {embedDesign && <p className={styles["included"]}>{describeEmbedding("The file")}</p>}
        </div>
      )}
      <TextExport
        {...output}
        name={name}
        extraHandlers={output.extension === "mmd" ? gitHubHandlers(output.text ?? "") : {}}
      />
    </>
  );
}
