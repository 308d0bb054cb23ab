import type { ReactElement } from "react";
import { isMinor } from "#src/analysis/assumptions/guess.ts";
import { allowGuesses, hasOptedOutRecords } from "#src/core/design/commands/allow-guesses.ts";
import { allowsGuesses } from "#src/core/design/guesses.ts";
import { PanePageHeader } from "#src/editor/shared/pane-page-header.tsx";
import { useIsReadOnly, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { lazyComponent } from "#src/editor/widgets/lazy-component.tsx";
import { PaneSection, TabBody } from "../pane-section.tsx";
import { PaneDetails, PaneNote } from "../pane-text.tsx";
import { QuestionsSection } from "../questions/questions-section.tsx";
import styles from "./assumptions.module.css";
import { AutoSizedSection } from "./auto-sized-section.tsx";
import { CaveatsSection } from "./caveats-section.tsx";
import { focusSectionHeading } from "./focus-section-heading.ts";
import { GuessList } from "./guess-list.tsx";
import { MachinesSection } from "./machines-section.tsx";
import { PricesSection } from "./prices-section.tsx";
import { UncertainInputsSection } from "./uncertain-inputs-section.tsx";
import { type Assumptions, useAssumptions } from "./use-assumptions.ts";

const CapacityEstimate = lazyComponent(async () => (await import("./capacity-estimate.tsx")).CapacityEstimate);

/** Asks the questions that matter most, and then lists what the results depend on but the user didn't set. */
export function AssumptionsPage(): ReactElement {
  const session = useSessionCommands();
  const assumptions = useAssumptions();
  const { design, status, autoSized } = assumptions;
  const hasMetrics = status !== "unavailable";
  return (
    <>
      <PanePageHeader title="Assumptions" onBack={() => session.showPage("overview")} />
      <TabBody>
        <QuestionsSection />
        <CaveatsSection {...assumptions} />
        <GuessesSection {...assumptions} />
        {hasMetrics ? <UncertainInputsSection {...assumptions} /> : null}
        <MachinesSection {...assumptions} />
        <PricesSection {...assumptions} />
        {hasMetrics && allowsGuesses(design) ? <AutoSizedSection design={design} components={autoSized} /> : null}
        <PaneSection id="capacity-estimate" aside="Users, storage, and bandwidth" isCollapsible>
          <CapacityEstimate />
        </PaneSection>
      </TabBody>
    </>
  );
}

function GuessesSection({ design, guesses }: Assumptions) {
  const session = useSessionCommands();
  const isReadOnly = useIsReadOnly();
  const settings = guesses.filter(isMinor);
  const isInferenceOff = hasOptedOutRecords(design);
  return (
    <PaneSection id="guesses" count={guesses.length}>
      {guesses.length === 0 && !isInferenceOff ? <PaneNote>No values are guessed.</PaneNote> : null}
      <GuessList guesses={guesses.filter((guess) => !isMinor(guess))} />
      {settings.length === 0 ? null : (
        <PaneDetails summary={`Presets, traits, and component settings (${settings.length})`}>
          <GuessList guesses={settings} />
        </PaneDetails>
      )}
      {isInferenceOff ? (
        <div className={styles["offer"]}>
          <PaneNote>
            Guessing is off for all or part of this design. Turning it on keeps the values that you set.
          </PaneNote>
          <Button
            size="small"
            disabled={isReadOnly}
            onClick={({ currentTarget }) => {
              if (session.runOrNotify("Infer traffic", allowGuesses, null)) focusSectionHeading(currentTarget);
            }}
          >
            Infer traffic
          </Button>
        </div>
      ) : null}
    </PaneSection>
  );
}
