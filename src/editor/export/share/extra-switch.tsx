import type { ReactNode } from "react";
import { type ShareExtra, setShareExtra, shareExtrasSlice } from "#src/editor/shared/shared-design.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { SwitchField } from "#src/editor/widgets/fields/switch-field.tsx";

export function useIncludes(extra: ShareExtra): boolean {
  return useUi(shareExtrasSlice).includes(extra);
}

interface ExtraSwitchProps {
  readonly extra: ShareExtra;
  readonly label: string;
}

/** Adds something to links or exports that they leave out by default. */
export function ExtraSwitch({ extra, label }: ExtraSwitchProps): ReactNode {
  const session = useSessionCommands();
  const isOn = useIncludes(extra);
  return <SwitchField label={label} checked={isOn} onChange={(next) => setShareExtra(session, extra, next)} />;
}

export function EmbedSwitch(): ReactNode {
  return <ExtraSwitch extra="design" label="Include editable design" />;
}

/** Says what the switch adds to files of these types. */
export function describeEmbedding(files: string): string {
  return `${files} will open in Plimsoll, with every component, view, and note.`;
}
