import { Ellipsis } from "lucide-react";
import type { ReactElement } from "react";
import { actionEntries } from "#src/editor/shared/action-entries.ts";
import { chooseTheme, useThemeChoice } from "#src/editor/shared/theme-choice.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import { Menu, MenuEntries, type MenuEntry } from "#src/editor/widgets/menu.tsx";
import { useMedia } from "#src/editor/widgets/use-media.ts";
import { useMenuActions } from "./diagram-actions.ts";

const designActionIds = ["pane-journeys", "versions", "back-to-editing", "open-file", "save-backup", "home", "-"];
const toolActionIds = [
  "watch-simulation",
  "practise-failures",
  "set-goal",
  "on-call",
  "-",
  "toggle-parts",
  "fit",
  "arrange",
  "logos",
  "wheel",
  "single-letter-keys",
  "-",
];
const helpActionIds = ["-", "manual", "guide", "help"];

const themes = [
  ["system", "System"],
  ["light", "Light"],
  ["dark", "Dark"],
] as const;

interface MainMenuProps {
  readonly shareEntries: ReactElement;
}

/** The menu of commands that aren't used often enough for the top bar. */
export function MainMenu(props: MainMenuProps) {
  const trigger = <IconButton label="Menu" icon={<Ellipsis size={16} />} />;
  return <Menu align="end" trigger={trigger} items={<MainEntries {...props} />} />;
}

function MainEntries({ shareEntries }: MainMenuProps) {
  const isNarrow = useMedia("(max-width: 699px)");
  const actions = useMenuActions();
  const state = useSession((current) => current);
  const theme = useThemeChoice();
  const themeGroup: MenuEntry = {
    kind: "group",
    id: "theme",
    label: "Theme",
    items: themes.map(([id, label]) => ({ id, label, checked: id === theme, onSelect: () => chooseTheme(id) })),
  };
  /** The top bar controls that move into the menu on phones. */
  const overflowEntries: readonly MenuEntry[] = [
    ...actionEntries(["search", "figures", "present", "toggle-pane"], actions, state),
    { kind: "submenu", id: "share", label: "Share", items: shareEntries },
    { kind: "separator", id: "after-share" },
  ];
  return (
    <MenuEntries
      entries={[
        ...(isNarrow ? overflowEntries : []),
        ...actionEntries([...designActionIds, ...toolActionIds], actions, state),
        themeGroup,
        ...actionEntries(helpActionIds, actions, state),
      ]}
    />
  );
}
