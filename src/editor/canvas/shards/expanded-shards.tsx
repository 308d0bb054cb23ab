import type { JSX } from "react";
import { nodeName } from "#src/core/design/names.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";

export function ExpandedShards({ id }: { readonly id: string }): JSX.Element {
  return <div>{useSession(({ design }) => nodeName(design, id))}</div>;
}
