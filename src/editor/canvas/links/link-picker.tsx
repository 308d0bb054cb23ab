import { ArrowRight, ArrowUpRight, Unlink } from "lucide-react";
import type { ReactElement } from "react";
import { setLink } from "#src/core/design/commands/set-link.ts";
import { recordName } from "#src/core/design/names.ts";
import { canvasItem } from "#src/core/design/queries.ts";
import { checkWebLink, linkToView, parseWebLink } from "#src/core/design/text/parse-link.ts";
import { mainViewName } from "#src/core/design/views/view.ts";
import { useDesign, useDiagram, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { CommandPalette, type PaletteCommand, type PaletteGroup } from "#src/editor/widgets/command-palette.tsx";
import { rankCommands } from "#src/editor/widgets/rank-commands.ts";
import { focusItem } from "../focus.ts";

interface LinkPickerProps {
  readonly id: string;
  readonly onClose: () => void;
}

/** Text that starts with a domain name, such as "wiki.example.com/orders". */
const withoutScheme = /^[\p{L}\p{N}-]+(?:\.[\p{L}\p{N}-]+)+(?::\d+)?(?:[/?#]|$)/u;

/** One field sets an item's link: it takes a URL, and searches the views. */
export function LinkPicker({ id, onClose }: LinkPickerProps): ReactElement {
  const session = useSessionCommands();
  const { views } = useDesign();
  const diagram = useDiagram();
  const current = canvasItem(diagram, id)?.link;
  const currentUrl = parseWebLink(current) ?? "";

  function save(link: string | null): void {
    session.runOrNotify(link === null ? "Remove link" : "Set link", setLink, { id, link });
  }

  function viewCommand(viewId: string | null, label: string): PaletteCommand {
    const link = linkToView(viewId);
    const hint = link === current ? "Current link" : undefined;
    return { id: link, label, hint, icon: <ArrowRight />, onRun: () => save(link) };
  }

  function urlCommand(text: string): PaletteCommand {
    const checked = checkWebLink(withoutScheme.test(text) ? `https://${text}` : text);
    const url = checked.ok ? checked.value : text;
    const disabledReason = checked.ok ? undefined : `Enter ${checked.problem}.`;
    return { id: "url", label: url, icon: <ArrowUpRight />, disabledReason, onRun: () => save(url) };
  }

  function find(text: string): readonly PaletteGroup[] {
    const shownLink = linkToView(diagram.shown?.view.id ?? null);
    const allViews = [
      viewCommand(null, mainViewName),
      ...Array.from(views.values(), (view) => viewCommand(view.id, recordName(view))),
    ];
    const otherViews = allViews.filter((command) => command.id !== shownLink);
    const matches = rankCommands(otherViews, text === currentUrl ? "" : text);
    const url = urlCommand(text);
    const offersUrl = text !== "" && (url.disabledReason === undefined || matches.length === 0);
    const removal = { id: "remove", label: "Remove link", icon: <Unlink />, onRun: () => save(null) };
    const offersRemoval = current !== undefined && (text === "" || text === currentUrl);
    const groups = [
      { id: "web", heading: "Web page", commands: offersUrl ? [url] : [] },
      { id: "views", heading: "Views", commands: matches },
      { id: "remove", heading: "Current link", commands: offersRemoval ? [removal] : [] },
    ];
    // Clearing the URL and pressing Enter removes the link.
    return text === "" && currentUrl !== "" ? groups.toReversed() : groups;
  }

  return (
    <CommandPalette
      label="Link"
      placeholder={views.size > 0 ? "Paste a URL, or choose a view" : "Paste a URL"}
      initialQuery={currentUrl}
      find={find}
      onClose={() => {
        onClose();
        focusItem(id);
      }}
    />
  );
}
