import { useEffect, useState } from "react";
import type { DesignSummary } from "#src/editor/session/ports.ts";
import { themeCommands } from "#src/editor/shared/theme-choice.ts";
import { CommandPalette, type PaletteCommand } from "#src/editor/widgets/command-palette.tsx";
import { rankCommands } from "#src/editor/widgets/rank-commands.ts";
import { type Template, templates } from "#src/io/templates/templates.ts";
import { formatSavedTime } from "./saved-time.ts";

export type QuestionSearch = (query: string) => readonly PaletteCommand[];

interface HomeCommandPaletteProps {
  readonly designs: readonly DesignSummary[];
  /** The commands that match the home page's buttons. */
  readonly actions: readonly PaletteCommand[];
  readonly loadQuestionSearch: () => Promise<QuestionSearch>;
  readonly onOpenTemplate: (template: Template) => void;
  readonly onClose: () => void;
}

const manual: PaletteCommand = {
  id: "manual",
  label: "Manual",
  keywords: ["docs", "documentation", "help"],
  onRun: () => location.assign("#/manual"),
};

const licenses: PaletteCommand = {
  id: "licenses",
  label: "Licenses",
  keywords: ["third-party", "notices", "open source"],
  onRun: () => location.assign("#/manual/licenses"),
};

/** Searches designs, commands, templates, and interview questions from the home page. */
export function HomeCommandPalette(props: HomeCommandPaletteProps) {
  const { designs, actions, loadQuestionSearch, onOpenTemplate, onClose } = props;
  const [findQuestions, setFindQuestions] = useState<QuestionSearch | null>(null);
  useEffect(() => {
    // If the download fails, the palette still searches everything else.
    loadQuestionSearch().then(
      (search) => setFindQuestions(() => search),
      () => {},
    );
  }, [loadQuestionSearch]);
  const designCommands = designs.map(({ id, name, savedAtMs }) => ({
    id: `design ${id}`,
    label: name,
    hint: `saved ${formatSavedTime(savedAtMs)}`,
    onRun: () => {
      location.hash = `#/design/${id}`;
    },
  }));
  const templateCommands = templates.map((template) => ({
    id: `template ${template.id}`,
    label: template.title,
    hint: template.summary,
    keywords: template.tags,
    onRun: () => onOpenTemplate(template),
  }));
  return (
    <CommandPalette
      onClose={onClose}
      placeholder="Search designs, templates, and commands"
      find={(query) => [
        { id: "designs", heading: "Designs", commands: rankCommands(designCommands, query) },
        {
          id: "do",
          heading: "Commands",
          commands: rankCommands([...actions, ...themeCommands, manual, licenses], query),
        },
        { id: "templates", heading: "Templates", commands: rankCommands(templateCommands, query) },
        { id: "questions", heading: "Interview questions", commands: findQuestions?.(query) ?? [] },
      ]}
    />
  );
}
