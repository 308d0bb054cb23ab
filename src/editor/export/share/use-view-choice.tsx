import { type ReactNode, useEffect, useMemo } from "react";
import { diagramOf } from "#src/analysis/appearance/views/view-diagram.ts";
import type { Design } from "#src/core/design/document.ts";
import { recordName } from "#src/core/design/names.ts";
import { mainViewName } from "#src/core/design/views/view.ts";
import { defineNullableSlice, uiStore, useUi } from "#src/editor/ui-store/ui-store.ts";
import { useDesign, useDiagram, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { optionsById } from "#src/editor/widgets/fields/options.ts";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import { allDiagrams } from "#src/io/all-diagrams.ts";

/** No view can have this ID. */
const allViews = "*";

/** The ID that the user chose, or null for the open view. Every tab and proposal in Share uses it. */
const chosenViewSlice = defineNullableSlice<string>();

/** Forgets the chosen view when Share closes. */
export function useViewChoiceScope(): void {
  const session = useSessionCommands();
  useEffect(() => () => uiStore(session).set(chosenViewSlice, null), [session]);
}

/**
 * Returns the diagrams to export, and a field to choose them if there are views. The default is the open view.
 * @param canHaveMany offers "All views"
 */
export function useViewChoice(canHaveMany: boolean): readonly [diagrams: readonly Design[], field: ReactNode] {
  const session = useSessionCommands();
  const design = useDesign();
  const open = useDiagram();
  const openId = open.shown?.view.id ?? "";
  const chosenId = useUi(chosenViewSlice) ?? openId;
  const isAvailable = chosenId === allViews ? canHaveMany : chosenId === "" || open.views.has(chosenId);
  const id = isAvailable ? chosenId : openId;
  const diagrams = useMemo(() => {
    if (id === allViews) return allDiagrams(design, open.views);
    return [id === openId ? open : diagramOf(design, open.views.get(id))];
  }, [design, open, id, openId]);
  const options = [
    ...optionsById(open.views.values(), recordName, mainViewName),
    ...(canHaveMany ? [{ value: allViews, label: "All views" }] : []),
  ];
  const choose = (next: string): void => uiStore(session).set(chosenViewSlice, next);
  const field = <SelectField label="View to export" value={id} options={options} onChange={choose} />;
  return [diagrams, open.views.size > 0 && field];
}
