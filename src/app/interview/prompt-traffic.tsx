import { type ReactElement, type ReactNode, useEffect, useEffectEvent, useState } from "react";
import { trafficTableOf } from "#src/analysis/paths/traffic-table.ts";
import { diffDesigns } from "#src/core/design/change.ts";
import { addJourney, removeJourney, setJourneyOperation } from "#src/core/design/commands/journey-commands.ts";
import type { Journey } from "#src/core/design/document.ts";
import { isGuessed, promptRule } from "#src/core/design/guesses.ts";
import { nextId } from "#src/core/design/ids.ts";
import { limits } from "#src/core/design/limits.ts";
import { journeyLabel, namesIn, nodeName, toStoredJourneyName, unusedName } from "#src/core/design/names.ts";
import { TrafficTable } from "#src/editor/analysis-pane/journeys/traffic-table.tsx";
import { PaneLink, PaneNote } from "#src/editor/analysis-pane/pane-text.tsx";
import { createActionRegistry } from "#src/editor/session/actions.ts";
import { EditorProvider } from "#src/editor/shared/editor-provider.tsx";
import { selectJourney } from "#src/editor/shared/journeys/journey-actions.ts";
import { useJourneyUpdate } from "#src/editor/shared/journeys/journey-fields.tsx";
import { useSelectedRow } from "#src/editor/shared/journeys/selected-row.ts";
import { type OpenEditor, useDesign, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { labeledOptions } from "#src/editor/widgets/fields/options.ts";
import { SegmentedControl } from "#src/editor/widgets/fields/segmented-control.tsx";
import { TextField } from "#src/editor/widgets/fields/text-field.tsx";
import { setSender, suggestedRate } from "#src/features/interview/model/steps/own-journeys.ts";
import type { TrafficEditorProps } from "#src/features/interview/ui/start/use-own-traffic.ts";
import { openFollower } from "../sessions.ts";
import styles from "./prompt-traffic.module.css";

/** Edits an own prompt's traffic in the editor's journey table, in a session that's never saved or shared. */
export function PromptTraffic({ traffic, onChange, onReset }: TrafficEditorProps): ReactNode {
  const [editor, setEditor] = useState<OpenEditor | null>(null);
  const reportEdit = useEffectEvent(onChange);
  const open = useEffectEvent(() => openFollower({ designId: "prompt-traffic", design: traffic, follows: "" }));
  useEffect(() => {
    const { session, close } = open();
    session.setFollowerEditable("", true);
    session.onChange((_, source) => source === "user" && reportEdit(session.getStored()));
    setEditor({ session, actions: createActionRegistry([]) });
    return close;
  }, []);
  useEffect(() => {
    const session = editor?.session;
    if (session && session.getStored() !== traffic)
      session.applyRemoteChange(diffDesigns(session.getStored(), traffic));
  }, [editor, traffic]);
  return (
    editor && (
      <EditorProvider editor={editor}>
        <Rows onReset={onReset} />
      </EditorProvider>
    )
  );
}

function Rows({ onReset }: Pick<TrafficEditorProps, "onReset">): ReactElement {
  const session = useSessionCommands();
  const design = useDesign();
  const journeys = [...design.journeys.values()];
  const selected = design.journeys.get(useSelectedRow() ?? "");
  const hasGuesses = journeys.some((journey) => isGuessed(journey, "ratePerSecond"));

  function add(): void {
    const journey = {
      id: nextId(design, "journey"),
      name: unusedName("New journey", namesIn(design.journeys)),
      source: (selected ?? journeys[0])?.source ?? "",
      ratePerSecond: suggestedRate,
      guessed: { ratePerSecond: promptRule },
    };
    if (session.runOrNotify("Add journey", addJourney, { journey })) selectJourney(session, journey.id);
  }

  return (
    <section className={styles["traffic"]} aria-label="Peak traffic">
      <header>
        <b>Peak traffic</b>
        <PaneLink aria-label="Add journey" disabled={journeys.length >= limits.journeys} onClick={add}>
          + Add
        </PaneLink>
        {onReset && <PaneLink onClick={onReset}>Guess again from the prompt</PaneLink>}
      </header>
      {trafficTableOf(design).map(({ source, lines }) => (
        <TrafficTable key={source} source={source} lines={lines} selectedKey={selected?.id ?? null} editsSlos />
      ))}
      {selected && <RowFields key={selected.id} journey={selected} />}
      <PaneNote>
        {hasGuesses && "Dashed rates are guesses, and a daily total is spread evenly. "}
        Click a name to edit its row. A candidate doesn't get these rates until Scope ends.
      </PaneNote>
    </section>
  );
}

const operationOptions = labeledOptions({ read: "Reads", write: "Writes" });

function RowFields({ journey }: { readonly journey: Journey }): ReactElement {
  const session = useSessionCommands();
  const design = useDesign();
  const { id, source, operation = "read" } = journey;
  const update = useJourneyUpdate(id);

  function rename(text: string): string | null {
    if (text.trim() === "") return null;
    return update("name", (each) => ({ ...each, name: toStoredJourneyName(design, each, text) }));
  }

  function remove(button: HTMLElement): void {
    // The button is about to unmount.
    button.closest("section")?.querySelector("button")?.focus();
    session.runOrNotify("Delete journey", removeJourney, journey);
  }

  return (
    <div className={styles["fields"]}>
      <TextField
        label="Journey name"
        value={journeyLabel(design, id)}
        maxLength={limits.labelLength}
        ifEmpty={(before) => before}
        onCommit={rename}
      />
      <TextField
        label="Sent by"
        value={nodeName(design, source)}
        maxLength={limits.labelLength}
        ifEmpty={(before) => before}
        onCommit={(name) => (name.trim() === "" ? null : session.run("Change sender", setSender, { id, name }))}
      />
      <SegmentedControl
        label="Operation"
        value={operation}
        options={operationOptions}
        onChange={(other) =>
          session.runOrNotify("Change operation", setJourneyOperation, { journey, operation: other })
        }
      />
      {design.journeys.size > 1 && (
        <PaneLink onClick={({ currentTarget }) => remove(currentTarget)}>Delete journey</PaneLink>
      )}
    </div>
  );
}
