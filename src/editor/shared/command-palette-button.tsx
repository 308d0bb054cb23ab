import { Search } from "lucide-react";
import type { ReactNode } from "react";
import { IconButton } from "../widgets/icon-button.tsx";

interface CommandPaletteButtonProps {
  readonly onClick: () => void;
  readonly className?: string | undefined;
}

export function CommandPaletteButton(props: CommandPaletteButtonProps): ReactNode {
  return <IconButton label="Search commands" shortcut="Ctrl+K" icon={<Search />} {...props} />;
}
