import { Zap } from "lucide-react";
import { useMemo, useState } from "react";
import { catalog } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { unique } from "#src/core/util/collections.ts";
import { edgeName } from "#src/core/what-if/format-effect.ts";
import type { Session } from "#src/editor/session/session.ts";
import { injectFailure } from "#src/editor/shared/simulate.ts";
import { playbackSlice } from "#src/editor/ui-store/playback.ts";
import { uiStore, useUi } from "#src/editor/ui-store/ui-store.ts";
import { useDesign, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { NumberField } from "#src/editor/widgets/fields/number-field.tsx";
import { SegmentedControl } from "#src/editor/widgets/fields/segmented-control.tsx";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import { Popover } from "#src/editor/widgets/popover.tsx";
import {
  appliesTo,
  buildEffect,
  choiceOrder,
  type EffectChoice,
  effectChoices,
  spreadZonesOf,
} from "../scenarios/effect-choices.ts";
import { selectedTarget } from "../simulation-actions.ts";
import styles from "./player.module.css";

const kindOf = (kind: string) => catalog.get(kind);
/** Deployments and scheduled scaling aren't failures, so only scenarios have them. */
const failureChoices = choiceOrder.filter((choice) => choice !== "release" && choice !== "scale");
const allTraffic = "";
const durations = [
  { value: "", label: "Until recovered" },
  { value: "10000", label: "10 s" },
  { value: "30000", label: "30 s" },
];

export function InjectFailureButton() {
  const [isOpen, setOpen] = useState(false);
  const trigger = (
    <Button icon={<Zap />} title="Inject failure">
      <span className={styles["primaryLabel"]}>Inject failure</span>
    </Button>
  );
  return (
    <Popover label="Inject failure" side="top" align="end" open={isOpen} onOpenChange={setOpen} trigger={trigger}>
      <InjectionForm onDone={() => setOpen(false)} />
    </Popover>
  );
}

function findChoices(design: Design, target: string): readonly EffectChoice[] {
  return failureChoices.filter((choice) => appliesTo(design, kindOf, choice, target));
}

/** Returns the selected component or connection, or else the bottleneck. */
function findDefaultTarget(session: Session): string {
  const state = session.store.getState();
  const candidates = [selectedTarget(state), uiStore(session).get(playbackSlice).live?.bottleneck];
  return candidates.find((id) => id != null && findChoices(state.design, id).length > 0) ?? allTraffic;
}

function listTargets(design: Design): readonly { readonly value: string; readonly label: string }[] {
  const canFail = (id: string): boolean => findChoices(design, id).length > 0;
  return [
    ...unique([...design.nodes.keys(), ...spreadZonesOf(design)])
      .filter(canFail)
      .map((id) => ({ value: id, label: nodeName(design, id) })),
    { value: allTraffic, label: "All traffic" },
    ...[...design.edges.keys()].filter(canFail).map((id) => ({ value: id, label: edgeName(design, id) })),
  ];
}

function InjectionForm({ onDone }: { readonly onDone: () => void }) {
  const session = useSessionCommands();
  const design = useDesign();
  const targets = useMemo(() => listTargets(design), [design]);
  const [target, setTarget] = useState(() => findDefaultTarget(session));
  const [preferredChoice, setChoice] = useState<EffectChoice>("part-down");
  const [amounts, setAmounts] = useState<Partial<Record<EffectChoice, number>>>({});
  const [duration, setDuration] = useState("");
  const hasOneInstance = useUi(playbackSlice, ({ live }) => {
    const node = live?.nodes.get(target);
    return node !== undefined && node.instancesUp + node.instancesDown <= 1;
  });
  const choices = findChoices(design, target).filter((choice) => choice !== "instances-down" || !hasOneInstance);
  const choice = choices.find((each) => each === preferredChoice) ?? choices[0] ?? "traffic";
  const { amount, hasEnd } = effectChoices[choice];

  function inject(): void {
    const failure = buildEffect(choice, target || undefined, duration === "" ? undefined : Number(duration));
    const value = amounts[choice];
    injectFailure(session, value === undefined ? failure : { ...failure, amount: value / (amount?.scale ?? 1) });
    onDone();
  }

  return (
    <div className={styles["form"]}>
      <SelectField label="Target" value={target} options={targets} onChange={setTarget} />
      <SelectField
        label="Failure"
        value={choice}
        options={(choices.length > 0 ? choices : [choice]).map((value) => ({
          value,
          label: effectChoices[value].label,
        }))}
        onChange={setChoice}
      />
      {amount === null ? null : (
        <NumberField
          key={choice}
          label={amount.label}
          unit={amount.unit}
          value={amounts[choice] ?? amount.defaultValue}
          min={amount.min}
          max={amount.max}
          integer={amount.integer}
          onCommit={(value) => setAmounts({ ...amounts, [choice]: value })}
        />
      )}
      {hasEnd ? (
        <SegmentedControl label="Duration" value={duration} options={durations} onChange={setDuration} />
      ) : null}
      <Button variant="danger" icon={<Zap />} onClick={inject}>
        Inject
      </Button>
    </div>
  );
}
