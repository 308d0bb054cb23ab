import { succeed } from "#src/core/util/result.ts";
import type { Command } from "../document.ts";
import { quote } from "../file/validation-error.ts";
import { checkLink, linkedViewId } from "../text/parse-link.ts";
import { put, reject, rejectUnknownId, withField } from "./command-result.ts";

/** Links a node or an annotation to a web page or a view. Null removes its link. */
export const setLink: Command<{ readonly id: string; readonly link: string | null }> = (design, args) => {
  const checked = args.link === null ? succeed(undefined) : checkLink(args.link);
  if (!checked.ok) {
    const message = `${quote(args.link ?? "")} isn't a valid link.`;
    return reject({ code: "bad-value", path: ["nodes"], message, expected: checked.problem });
  }
  const link = checked.value;
  const viewId = linkedViewId(link);
  if (viewId && !design.views.has(viewId)) return rejectUnknownId("views", viewId);
  const node = design.nodes.get(args.id);
  if (node !== undefined) return succeed({ ...design, nodes: put(design.nodes, withField(node, "link", link)) });
  const annotation = design.annotations.get(args.id);
  if (annotation === undefined) return rejectUnknownId("nodes", args.id);
  return succeed({ ...design, annotations: put(design.annotations, withField(annotation, "link", link)) });
};
