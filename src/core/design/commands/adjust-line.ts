import { definedFields } from "#src/core/util/collections.ts";
import type { Annotation, Command, DesignEdge } from "../document.ts";
import type { KindDirectory } from "../kind-directory.ts";
import type { LineStyle } from "../style/style.ts";
import { omit } from "./command-result.ts";
import { updateRecord } from "./edit-record.ts";
import { annotationCheck } from "./record-checks.ts";

type LineFields = LineStyle & Pick<DesignEdge, "route" | "groupEnds"> & Pick<Annotation, "ends">;

/** An undefined value removes its field. */
export type LineChanges = { readonly [Key in keyof LineFields]?: LineFields[Key] | undefined };

interface AdjustLineArgs {
  readonly id: string;
  readonly changes: LineChanges;
  readonly kinds: KindDirectory;
}

/** Changes the route or label position of a connection or an arrow. */
export const adjustLine: Command<AdjustLineArgs> = (design, { id, changes, kinds }) => {
  const keepsCourse = Object.keys(changes).every((key) => key === "labelAt");
  const change = <Line extends LineStyle>(line: Line): Line => {
    const course = keepsCourse && line.course ? omit(line.course, "labelOffset") : undefined;
    return definedFields({ ...line, course, ...changes }) as Line;
  };
  return design.edges.has(id)
    ? updateRecord(design, "edges", id, change)
    : updateRecord(design, "annotations", id, change, annotationCheck(design, kinds));
};
