import { Search } from "lucide-react";
import { Button } from "../widgets/button.tsx";
import { classNames } from "../widgets/class-names.ts";
import { Kbd } from "../widgets/kbd.tsx";
import styles from "./command-palette-button.module.css";

interface CommandPaletteButtonProps {
  readonly onClick: () => void;
  readonly className?: string | undefined;
}

/** Opens the command palette. The button is styled like a search field. */
export function CommandPaletteButton({ onClick, className }: CommandPaletteButtonProps) {
  return (
    <Button
      className={classNames(styles["find"], className)}
      icon={<Search />}
      onClick={onClick}
      aria-label="Search commands"
      aria-keyshortcuts="Control+K"
    >
      <span>Search commands</span> <Kbd keys="Ctrl+K" />
    </Button>
  );
}
