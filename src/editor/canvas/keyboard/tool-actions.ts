import { basicShapes } from "#src/core/design/style/style.ts";
import type { Action } from "#src/editor/session/actions.ts";
import { plainKind } from "#src/editor/shared/components/node-suggestions.ts";
import type { CanvasTools } from "../canvas-context.ts";
import { chooseImages } from "../images/insert-images.ts";
import { singleLetterKeys } from "./canvas-preferences.ts";

const annotationKeywords = ["annotation", "comment", "sticky", "label"];

/** Actions that select a canvas tool or configure the tool shortcuts. */
export function toolActions(tools: CanvasTools): readonly Action[] {
  const { canvas, session } = tools;
  return [
    {
      id: "tool-box",
      name: "Add component or shape",
      group: "tools",
      shortcuts: ["R", "2"],
      keywords: ["part", "undecided"],
      run: () => session.setTool({ insert: plainKind }),
    },
    {
      id: "tool-actor",
      name: "Add client",
      group: "tools",
      shortcuts: ["O", "4"],
      keywords: ["actor", "person", "user"],
      run: () => session.setTool({ insert: "client" }),
    },
    {
      id: "tool-arrow",
      name: "Arrow",
      group: "tools",
      shortcuts: ["A", "5"],
      keywords: ["connect", "call", "point", "free"],
      run: () => session.setTool("arrow"),
    },
    {
      id: "tool-line",
      name: "Line",
      group: "tools",
      shortcuts: ["L", "6"],
      keywords: ["free", "dotted"],
      run: () => session.setTool("line"),
    },
    ...(
      [
        ["text", ["T", "8"]],
        ["note", ["N"]],
        ["frame", ["F"]],
      ] as const
    ).map(
      ([type, shortcuts]): Action => ({
        id: `add-${type}`,
        name: `Add ${type}`,
        group: "tools",
        shortcuts,
        // In the interviewer console and the interview review, the note shortcut adds an interview note instead.
        isLowPriority: type === "note",
        keywords: annotationKeywords,
        run: () => session.setTool({ write: type }),
      }),
    ),
    {
      id: "add-picture",
      name: "Add image",
      group: "tools",
      shortcuts: ["9"],
      keywords: ["image", "photo", "screenshot", "file"],
      // Delay this shortcut in case the user is typing text, because opening a file dialog can't be undone.
      isIrreversible: true,
      run: () => chooseImages(tools),
    },
    {
      id: "keep-tool",
      name: "Keep tool active",
      group: "tools",
      shortcuts: ["Q"],
      keywords: ["lock", "several"],
      isOn: () => canvas.getState().isToolLocked,
      run: () => canvas.setState(({ isToolLocked }) => ({ isToolLocked: !isToolLocked })),
    },
    ...basicShapes.map(
      (variant): Action => ({
        id: `tool-${variant}`,
        name: `Add ${variant}`,
        group: "tools",
        keywords: ["other shapes"],
        run: () => session.setTool({ insert: plainKind, variant }),
        ...(variant === "diamond" && { id: "no-diamond", shortcuts: ["D", "3"] }),
      }),
    ),
    {
      id: "tool-container",
      name: "Add container",
      group: "tools",
      run: () => session.setTool({ insert: "boundary" }),
    },
    {
      id: "single-letter-keys",
      name: "Single-key shortcuts",
      group: "tools",
      keywords: ["shortcuts", "typing"],
      isOn: singleLetterKeys.isOn,
      run: singleLetterKeys.toggle,
    },
  ];
}
