import type { ReactElement } from "react";
import { TextPane } from "#src/editor/text-pane/text-pane.tsx";
import { textEngine } from "./workers/text-engine.ts";

export function AppTextPane(): ReactElement {
  return <TextPane engine={textEngine} />;
}
