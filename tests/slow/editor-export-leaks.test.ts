// @vitest-environment dom
import { act, screen, waitFor } from "@testing-library/react";
import { describe, expect, test } from "vitest";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import { selectJourney } from "#src/editor/shared/journeys/journey-actions.ts";
import { click, find } from "#tests/support/dom/user.ts";
import { editedDesign, randomlyEditedDesigns } from "#tests/support/leaks/edited-designs.ts";
import { openExports } from "#tests/support/leaks/editor-exports.tsx";
import { expectNoLeaks } from "#tests/support/leaks/expect-no-leaks.ts";
import {
  findDesignFileLeaks,
  findEmbeddedLeaks,
  findLeaks,
  findLinkLeaks,
  type Output,
  type Subject,
  subjectOwners,
} from "#tests/support/leaks/find-leaks.ts";
import { bySize } from "#tests/support/sample-size.ts";

/** The format of each control's output, by its label. */
type Formats = Readonly<Record<string, string>>;

const imageCommands: Formats = {
  "Export as SVG": "svg",
  "Export as PNG": "png",
  "Copy as SVG": "svg",
  "Copy as PNG": "png",
  "Copy for GitHub": "md",
};
const reportCommands: Formats = {
  "Copy description": "txt",
  "Copy summary as Markdown": "md",
  "Export report as HTML": "html",
  "Export report as Markdown": "md",
};
const sequenceCommands: Formats = {
  "Export sequence as SVG": "svg",
  "Export sequence as PNG": "png",
  "Export sequence as Mermaid": "mmd",
};
const imageButtons: Formats = { "Download SVG": "svg", "Download PNG": "png" };
const editableTools: Formats = { "draw.io": "drawio", Excalidraw: "excalidraw" };
const textTools: Formats = { Mermaid: "mmd", Structurizr: "dsl", "Docker Compose": "compose.yaml", Spreadsheet: "csv" };

const embedSwitch = "Include editable design";

const randomDesigns = await randomlyEditedDesigns(bySize({ small: 0, full: 6 }));

describe.each([editedDesign, ...randomDesigns])("after $title", (edited) => {
  async function open(subject: Subject) {
    const editor = await openExports(edited.design);
    const { session } = editor;
    act(() => {
      if (subject === "view") session.openView(edited.design.views.get(edited.idOf(subjectOwners.view)));
      if (subject === "proposal") session.openProposal(edited.idOf(subjectOwners.proposal));
      if (subject === "sequence") selectJourney(session, edited.idOf(subjectOwners.sequence));
    });
    await waitFor(() => {
      const { report, reportRevision, modelRevision } = session.getState();
      expect(report !== null && reportRevision === modelRevision).toBe(true);
    });

    async function downloadForTool(tool: string, extension: string): Promise<readonly Output[]> {
      await click("radio", tool);
      return editor.button(`Download .${extension}`, extension.replace("compose.", ""));
    }
    return { ...editor, downloadForTool };
  }

  async function check(name: string, subject: Subject, outputs: readonly Output[], isReport = false): Promise<void> {
    for (const output of outputs) await expectNoLeaks(name, findLeaks(edited, subject, output, isReport));
  }

  test.each(["design", "view", "proposal"] as const)(
    "exports only visible text of a %s by default",
    async (subject) => {
      const editor = await open(subject);
      for (const [name, format] of Object.entries(imageCommands))
        await check(name, subject, await editor.command(name, format));
      await editor.openShareTab("Image");
      for (const [name, format] of Object.entries(imageButtons))
        await check(name, subject, await editor.button(name, format));
      await editor.openShareTab("Other tools");
      // Structurizr, Compose, CSV, and reports cover the whole design, whichever view is open.
      const tools = { ...editableTools, ...(subject === "view" ? { Mermaid: "mmd" } : textTools) };
      for (const [tool, extension] of Object.entries(tools))
        await check(tool, subject, await editor.downloadForTool(tool, extension));
      if (subject === "view") return;

      for (const [name, format] of Object.entries(reportCommands))
        await check(name, subject, await editor.command(name, format), true);
      await editor.openShareTab("Report");
      await check("Download HTML", subject, await editor.button("Download HTML", "html"), true);
    },
  );

  test("exports only visible text of a sequence by default", async () => {
    const editor = await open("sequence");
    for (const [name, format] of Object.entries(sequenceCommands))
      await check(name, "sequence", await editor.command(name, format));
  });

  test.each(["design", "view", "proposal"] as const)("a link to a %s has only what it opens on", async (subject) => {
    const editor = await open(subject);
    // A link can't include images.
    const image = edited.idOf("image");
    act(() => void editor.session.runOnStored("Delete image", removeItems, { ids: [image] }));
    await editor.openShareTab("Link");
    for (const name of ["Copy link", "Copy embed code"]) {
      const [link = expect.unreachable()] = await editor.button(name, "txt");
      await expectNoLeaks(name, findLinkLeaks(edited, subject, link.bytes.toString(), await editor.preview()));
    }
  });

  test.each(["design", "proposal"] as const)(
    "embeds a %s without erased words, comments, or other proposals on request",
    async (subject) => {
      const editor = await open(subject);
      async function turnOnEmbedding(): Promise<void> {
        if (!screen.getByRole("switch", { name: embedSwitch }).matches(":checked, [aria-checked=true]"))
          await click("switch", embedSwitch);
      }
      async function checkEmbedded(name: string, [output = expect.unreachable()]: readonly Output[]): Promise<void> {
        await expectNoLeaks(name, findEmbeddedLeaks(edited, subject, output));
      }

      await editor.openShareTab("Image");
      await turnOnEmbedding();
      for (const [name, format] of Object.entries(imageButtons))
        await checkEmbedded(name, await editor.button(name, format));
      await editor.openShareTab("Report");
      await turnOnEmbedding();
      await checkEmbedded("Download HTML", await editor.button("Download HTML", "html"));
      await editor.openShareTab("Other tools");
      for (const [tool, extension] of Object.entries(editableTools)) {
        await click("radio", tool);
        await find("button", `Download .${extension}`);
        await turnOnEmbedding();
        await checkEmbedded(tool, await editor.downloadForTool(tool, extension));
      }
    },
  );

  test("a design file or a copied selection has erased words only in its IDs", async () => {
    const editor = await open("design");
    const { nodes, annotations } = edited.design;
    act(() => editor.session.select([...nodes.keys(), ...annotations.keys()], []));
    const selection = { format: "json", bytes: Buffer.from(editor.session.copySelection() ?? "") };
    await expectNoLeaks("Copy", findDesignFileLeaks(edited, selection));
    const [exported = expect.unreachable()] = await editor.command("Export design file", "json");
    await expectNoLeaks("Export design file", findDesignFileLeaks(edited, exported));

    await editor.openShareTab("Design file");
    for (const [format, extension] of Object.entries({ JSON: "plimsoll.json", "Text syntax": "line.txt" })) {
      const [file = expect.unreachable()] = await editor.downloadForTool(format, extension);
      await expectNoLeaks(format, findDesignFileLeaks(edited, file));
    }
  });
});
