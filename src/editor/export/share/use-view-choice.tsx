import { type ReactNode, useMemo, useState } from "react";
import { diagramOf } from "#src/analysis/appearance/views/view-diagram.ts";
import type { Design } from "#src/core/design/document.ts";
import { recordName } from "#src/core/design/names.ts";
import { mainViewName } from "#src/core/design/views/view.ts";
import { useDesign, useDiagram } from "#src/editor/ui-store/use-session.ts";
import { optionsById } from "#src/editor/widgets/fields/options.ts";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import { allDiagrams } from "#src/io/all-diagrams.ts";

/** No view can have this ID. */
export const allViews = "*";

/** Returns the diagrams to export, and a field to choose them if there are views. The default is the open view. */
export function useViewChoice(initial?: string): readonly [diagrams: readonly Design[], field: ReactNode] {
  const design = useDesign();
  const open = useDiagram();
  const openId = open.shown?.view.id ?? "";
  const [id, setId] = useState(initial ?? openId);
  const diagrams = useMemo(() => {
    if (id === allViews) return allDiagrams(design, open.views);
    return [id === openId ? open : diagramOf(design, open.views.get(id))];
  }, [design, open, id, openId]);
  const options = [
    ...optionsById(open.views.values(), recordName, mainViewName),
    { value: allViews, label: "All views" },
  ];
  const field = <SelectField label="View to export" value={id} options={options} onChange={setId} />;
  return [diagrams, open.views.size > 0 && field];
}
