import { succeed } from "#src/core/util/result.ts";
import type { Command } from "../document.ts";
import { quote } from "../file/validation-error.ts";
import { linkedViewId, linkRule, parseLink } from "../text/parse-link.ts";
import { put, reject, rejectUnknownId, withField } from "./command-result.ts";

/** Links a node or an annotation to a web page or a view. Null removes its link. */
export const setLink: Command<{ readonly id: string; readonly link: string | null }> = (design, args) => {
  const link = args.link === null ? undefined : parseLink(args.link);
  if (args.link !== null && link === undefined) {
    const message = `${quote(args.link)} isn't a link.`;
    return reject({ code: "bad-value", path: ["nodes"], message, expected: linkRule });
  }
  const viewId = linkedViewId(link);
  if (viewId && !design.views.has(viewId)) return rejectUnknownId("views", viewId);
  const node = design.nodes.get(args.id);
  if (node !== undefined) return succeed({ ...design, nodes: put(design.nodes, withField(node, "link", link)) });
  const annotation = design.annotations.get(args.id);
  if (annotation === undefined) return rejectUnknownId("nodes", args.id);
  return succeed({ ...design, annotations: put(design.annotations, withField(annotation, "link", link)) });
};
