import { Ellipsis } from "lucide-react";
import type { ReactElement } from "react";
import type { BackupFileControls, BackupFileState } from "#src/editor/session/backup-file.ts";
import { themeCommands, useThemeChoice } from "#src/editor/shared/theme-choice.ts";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import { Menu, type MenuEntry } from "#src/editor/widgets/menu.tsx";

interface HomeMenuProps {
  readonly file: BackupFileState;
  readonly controls: BackupFileControls;
  readonly onSaveBackup: () => void;
}

export function HomeMenu({ file, controls, onSaveBackup }: HomeMenuProps): ReactElement {
  const themeId = `theme-${useThemeChoice()}`;
  const automaticBackup: MenuEntry =
    file.state === "none"
      ? { id: "set-up", label: "Set up automatic backup…", onSelect: () => void controls.choose() }
      : { id: "stop", label: "Stop automatic backup", onSelect: () => void controls.stop() };
  const items: readonly MenuEntry[] = [
    { id: "backup", label: "Back up all designs", onSelect: onSaveBackup },
    ...(file.state === "impossible" ? [] : [automaticBackup]),
    { kind: "separator", id: "themes" },
    ...themeCommands.map(({ id, label, onRun }) => ({ id, label, checked: id === themeId, onSelect: onRun })),
    { kind: "separator", id: "help" },
    { id: "manual", label: "Manual", onSelect: () => location.assign("#/manual") },
    { id: "accuracy", label: "Model accuracy", onSelect: () => location.assign("#/manual/fidelity") },
    { id: "licenses", label: "Licenses", onSelect: () => location.assign("#/manual/licenses") },
  ];
  return <Menu align="end" trigger={<IconButton label="Menu" icon={<Ellipsis size={16} />} />} items={items} />;
}
