import { Check } from "lucide-react";
import { type FormEvent, useEffect, useMemo, useRef, useState } from "react";
import { fractionValues, trafficNoun } from "#src/core/assumptions/connection-guess.ts";
import { acceptGuesses, replaceGuess } from "#src/core/assumptions/decide-guess.ts";
import { type Guess, type GuessKey, guessTableOf, isTraitGuess } from "#src/core/assumptions/guess.ts";
import { findGuess } from "#src/core/assumptions/list-guesses.ts";
import type { GuessOutcome } from "#src/core/assumptions/try-guesses.ts";
import type { Design, DesignEdge, Settings } from "#src/core/design/document.ts";
import { formatDowntime } from "#src/core/metrics/text/availability-text.ts";
import { parseAmount } from "#src/core/util/amounts/parse-amount.ts";
import { capitalize, formatRateOf, formatUtilization, NO_VALUE } from "#src/core/util/format.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { useDesign } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { Gauge } from "#src/editor/widgets/charts/gauge.tsx";
import { Field } from "#src/editor/widgets/fields/field.tsx";
import { VisuallyHidden } from "#src/editor/widgets/visually-hidden.tsx";
import { useIsReadOnly, useSession, useSessionCommands } from "../ui-store/use-session.ts";
import { GuessMark } from "./guess-mark.tsx";
import styles from "./guess-menu.module.css";
import { showSettings } from "./show-settings.ts";
import { useBackgroundAnalysis } from "./use-background-analysis.ts";

interface GuessMenuProps extends GuessKey {
  readonly onClose: (isDecided: boolean) => void;
}

export function GuessMenu({ type, record, onClose }: GuessMenuProps) {
  const design = useDesign();
  const report = useSession((state) => state.report);
  const guess = useMemo(() => findGuess(design, report, { type, record }), [design, report, type, record]);
  return guess === null ? null : <Choices design={design} guess={guess} onClose={onClose} />;
}

const settingsLabels = { nodes: "Component settings", edges: "Connection settings", journeys: "Journey settings" };

interface ChoicesProps extends Pick<GuessMenuProps, "onClose"> {
  readonly design: Design;
  readonly guess: Guess;
}

function Choices({ design, guess, onClose }: ChoicesProps) {
  const session = useSessionCommands();
  const isReadOnly = useIsReadOnly();
  const outcomes = useOutcomes(guess);
  const { type, record, subject } = guess;
  const edge = type === "connection" ? design.edges.get(record) : undefined;
  const isCall = edge !== undefined && edge.drawnOnly !== true && edge.settings?.["mode"] !== "replication";
  const Result = type === "targets" ? Downtime : Metrics;
  const first = useRef<HTMLButtonElement>(null);
  // Focus the first button here, because this menu can load after the popover has already set the focus.
  useEffect(() => first.current?.focus(), []);
  const confirm = (): void =>
    onClose(session.runOrNotify(`Confirm guess for ${subject}`, acceptGuesses, { guesses: [guess] }));
  const choose = (values: Settings): void =>
    onClose(session.runOrNotify(`Change guess for ${subject}`, replaceGuess, { type, record, values }));
  const table = guessTableOf(type);
  const isTrait = isTraitGuess(type);
  return (
    <div className={styles["menu"]}>
      <div className={styles["question"]}>
        <h2>{guess.question}</h2>
        <p>{guess.reason}</p>
        {(isTrait || type === "product" || type === "targets") && guess.effect !== "" ? <p>{guess.effect}.</p> : null}
      </div>
      <div className={styles["choices"]} aria-busy={outcomes === null}>
        {isTrait ? null : (
          <div className={styles["columns"]} aria-hidden="true">
            {type === "targets" ? (
              <span className={styles["wide"]}>Downtime of the worst journey</span>
            ) : (
              <>
                <span>{type === "rate" ? "Busiest component" : "Traffic"}</span>
                <span>Utilization</span>
              </>
            )}
          </div>
        )}
        {[guess, ...guess.alternatives].map(({ label, values }, index) => (
          <button
            key={label}
            ref={index === 0 ? first : undefined}
            type="button"
            className={styles["choice"]}
            aria-current={index === 0}
            disabled={isReadOnly}
            onClick={index === 0 ? confirm : () => choose(values)}
          >
            {index === 0 ? <GuessMark /> : <span />}
            <span className={isTrait ? styles["trait"] : undefined}>{capitalize(label)}</span>
            {isTrait ? null : <Result outcome={outcomes === null ? undefined : (outcomes[index] ?? null)} />}
          </button>
        ))}
      </div>
      {isCall && !isReadOnly ? <Custom design={design} edge={edge} guess={guess} onChoose={choose} /> : null}
      <div className={styles["actions"]}>
        <button
          type="button"
          className={styles["link"]}
          onClick={() => {
            onClose(false);
            showSettings(session, table, record);
          }}
        >
          {settingsLabels[table]}
        </button>
        <Button variant="primary" size="small" icon={<Check size={14} />} disabled={isReadOnly} onClick={confirm}>
          Confirm guess
        </Button>
      </div>
    </div>
  );
}

/** Returns the result of each alternative to an inferred value, or null while the worker computes them. */
function useOutcomes({ type, record, alternatives }: Guess): readonly (GuessOutcome | null)[] | null {
  const hasFailed = useSession((state) => state.guess.failure !== null);
  const load = useSession((state) => state.load);
  const whatIfEffects = useSession((state) => state.whatIfEffects);
  const outcomes = useBackgroundAnalysis(
    {
      type: "guess",
      load,
      whatIfEffects,
      guess: { type, record },
      alternatives: alternatives.map(({ values }) => values),
    },
    !isTraitGuess(type),
  );
  return outcomes ?? (hasFailed || isTraitGuess(type) ? [] : null);
}

/** `outcome` is undefined while it's pending, and null if the alternative can't be analyzed. */
function Metrics({ outcome }: { readonly outcome: GuessOutcome | null | undefined }) {
  if (outcome == null) return <span className={styles["traffic"]}>{outcome === null ? NO_VALUE : "…"}</span>;
  const { traffic, utilization } = outcome;
  return (
    <>
      <span className={styles["traffic"]}>{formatRateOf(traffic)}</span>
      <Gauge utilization={utilization} />
      <span className={styles["utilization"]} data-overloaded={(utilization ?? 0) > 1}>
        {formatUtilization(utilization)}
        <VisuallyHidden> utilization</VisuallyHidden>
      </span>
    </>
  );
}

function Downtime({ outcome }: Parameters<typeof Metrics>[0]) {
  const placeholder = outcome === undefined ? "…" : NO_VALUE;
  return (
    <span className={styles["downtime"]}>
      <VisuallyHidden>downtime </VisuallyHidden>
      {outcome?.downtime === undefined ? placeholder : `${formatDowntime(outcome.downtime)}/year`}
    </span>
  );
}

const customTypes = ["Percentage", "Fan-out", "Batched"] as const;

interface CustomProps {
  readonly design: Design;
  readonly edge: DesignEdge;
  readonly guess: Guess;
  readonly onChoose: (values: Settings) => void;
}

function Custom({ design, edge, guess, onChoose }: CustomProps) {
  const [open, setOpen] = useState<(typeof customTypes)[number] | null>(null);
  const noun = trafficNoun(edge, guess.values);
  const apply = (values: Settings): void => onChoose({ ...guess.values, ...values });
  return (
    <div className={styles["custom"]}>
      <span>Custom</span>
      {customTypes.map((name) => (
        <Button key={name} size="small" pressed={open === name} onClick={() => setOpen(open === name ? null : name)}>
          {name}…
        </Button>
      ))}
      {open === "Percentage" ? (
        <AmountForm
          label={`Percentage of ${noun}`}
          rule={{ unit: "%", min: 0, max: 100 }}
          onApply={(percent) => apply(fractionValues(design, edge, roundToDigits(percent / 100, 12)))}
        />
      ) : null}
      {open === "Fan-out" ? (
        <AmountForm label={`Calls for each of the ${noun}`} rule={{ min: 0 }} onApply={(calls) => apply({ calls })} />
      ) : null}
      {open === "Batched" ? (
        <AmountForm
          label="Writes per batch"
          rule={{ min: 1, max: 1e9, integer: true }}
          onApply={(batch) => apply({ batch })}
        />
      ) : null}
    </div>
  );
}

interface AmountFormProps {
  readonly label: string;
  readonly rule: Omit<Parameters<typeof parseAmount>[1], "value">;
  readonly onApply: (value: number) => void;
}

/**
 * A number form that applies its value only on submit. Applying each keystroke, as NumberField does, would replace the
 * inferred value and unmount the form.
 */
function AmountForm({ label, rule, onApply }: AmountFormProps) {
  const input = useRef<HTMLInputElement>(null);
  const [error, setError] = useState<string>();
  useEffect(() => input.current?.focus(), []);
  function submit(event: FormEvent): void {
    event.preventDefault();
    const read = parseAmount(input.current?.value ?? "", { ...rule, value: null });
    if (read.kind === "value") onApply(read.value);
    else setError(read.kind === "problem" ? read.message : "That number is ambiguous. Enter it without separators.");
  }
  return (
    <form className={styles["form"]} onSubmit={submit}>
      <Field label={label} error={error}>
        {(ids) => (
          <div className={styles["entry"]}>
            <input {...ids} ref={input} inputMode="decimal" autoComplete="off" onChange={() => setError(undefined)} />
            <Button type="submit" size="small">
              Apply
            </Button>
          </div>
        )}
      </Field>
    </form>
  );
}
