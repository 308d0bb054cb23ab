import { useContext } from "react";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { FieldScope } from "#src/editor/widgets/fields/field-store.ts";

export type RecordNoun = "entity" | "endpoint";

interface AddFieldDraft {
  readonly text: string;
  /** Empty if there's no error. */
  readonly error: string;
  readonly setText: (text: string, error?: string) => void;
}

/** Stores the text of a record that isn't added yet as a draft, so that it survives a reload. */
export function useAddFieldDraft(noun: RecordNoun): AddFieldDraft {
  const { setDraft } = useSessionCommands();
  const key = `${useContext(FieldScope)}/New ${noun}`;
  const draft = useSession(({ drafts }) => drafts.get(key));
  return {
    text: draft?.text ?? "",
    error: draft?.reason ?? "",
    setText: (text, reason = "") => setDraft(key, text === "" ? null : { text, over: "", reason }),
  };
}
